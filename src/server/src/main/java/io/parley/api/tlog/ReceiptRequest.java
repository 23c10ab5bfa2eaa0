package io.parley.api.tlog;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Caller;
import io.parley.access.Role;
import io.parley.api.http.Queries;
import io.parley.api.http.QueryFlag;
import io.parley.api.log.EntryAccess;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.api.text.Times;
import io.parley.crdt.Origin;
import io.parley.entry.Original;
import io.parley.gossip.Peer;
import io.parley.head.Head;
import io.parley.head.HeadsState;
import io.parley.head.KeyNames;
import io.parley.head.SignedLog;
import io.parley.merkle.Hash;
import io.parley.merkle.InclusionProof;
import io.parley.node.head.HeadService;
import io.parley.replica.Entry;
import io.parley.tlog.Receipt;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A validated request for a receipt, which proves offline that an entry is in the log. The receipt
 * needs a <b>head</b> that covers the entry: the log's size and root hash, signed by its node and
 * cosigned by other nodes as <b>witnesses</b>. The request may wait for those signatures, and holds
 * no payload meanwhile. Thread-safe.
 */
public final class ReceiptRequest {
  private static final Duration DEFAULT_WAIT = Duration.ofSeconds(5);

  /** Below the timeout of every response. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(25);

  /** The parameters {@code witnesses}, {@code wait}, {@code payload} and {@code of}. */
  public record Query(
      @Nullable String witnesses,
      @Nullable String maxWait,
      @Nullable String payload,
      @Nullable String of) {
    /** Asks for the entry's own receipt. */
    public Query(@Nullable String witnesses, @Nullable String maxWait, @Nullable String payload) {
      this(witnesses, maxWait, payload, null);
    }
  }

  private final HeadService heads;
  private final LogEntries entries;
  private final Caller caller;
  private final Origin origin;
  private final long sequence;
  private final OptionalInt witnesses;
  private final Duration timeout;
  private final boolean withBody;

  /**
   * Whether the entry is a copy from another cluster, and the receipt is to prove its original
   * there.
   */
  private final boolean ofOriginal;

  private final Entry header;

  public ReceiptRequest(
      SignedLogs logs, Caller caller, String originText, String sequenceText, Query query) {
    this.heads = logs.heads();
    this.entries = logs.entries();
    this.caller = caller;
    this.origin = Origin.parse(originText);
    this.sequence = EntryAccess.sequence(sequenceText);
    this.witnesses = witnesses(query.witnesses());
    Duration asked = Queries.maxWait(query.maxWait(), DEFAULT_WAIT);
    this.ofOriginal = ofOriginal(query.of(), witnesses.orElse(0));
    // A copy holds the signature of its original, so there is nothing to wait for.
    this.timeout = ofOriginal ? Duration.ZERO : asked.compareTo(MAX_WAIT) < 0 ? asked : MAX_WAIT;
    this.withBody = withBody(query.payload(), caller);
    this.header = readable(entries.headers(origin, sequence, sequence + 1).stream().findFirst());
  }

  private static OptionalInt witnesses(@Nullable String text) {
    if (text == null) {
      return OptionalInt.empty();
    }
    if (!text.matches("[0-9]{1,9}")) {
      throw RequestException.invalid(
          "witnesses: got %s, want a whole number from 0".formatted(Quoted.of(text)));
    }
    return OptionalInt.of(Integer.parseInt(text));
  }

  private static boolean ofOriginal(@Nullable String of, int witnesses) {
    if (of == null) {
      return false;
    }
    if (!of.equals("original")) {
      throw RequestException.invalid("of: got %s, want original".formatted(Quoted.of(of)));
    }
    if (witnesses > 0) {
      throw RequestException.invalid(
          "witnesses: got %d, want none with of=original, because only its site has signed it"
              .formatted(witnesses));
    }
    return true;
  }

  private static boolean withBody(@Nullable String payload, Caller caller) {
    boolean allowed = caller.may(Role.READER);
    boolean wanted = payload == null ? allowed : QueryFlag.of("payload", payload);
    if (wanted && !allowed) {
      throw new RequestException(
          ProblemKind.FORBIDDEN,
          "role: %s has none that allows a payload, want %s or payload=false"
              .formatted(caller.name(), Role.READER.label()));
    }
    return wanted;
  }

  private Entry readable(Optional<Entry> found) {
    return EntryAccess.readable(found.orElseThrow(this::unknown), caller);
  }

  private RuntimeException unknown() {
    return EntryAccess.unknown(entries.state().of(origin), entries.firstSequence(origin), sequence);
  }

  /**
   * Returns this request, or fails unless the entry has this digest. The resolution of a fork can
   * put another entry at the same sequence.
   */
  public ReceiptRequest of(Hash digest) {
    if (!header.digest().equals(digest)) {
      throw SignedLogs.mismatch(origin);
    }
    return this;
  }

  public Duration timeout() {
    return timeout;
  }

  public int payloadBytes() {
    return withBody || ofOriginal ? header.header().size() : 0;
  }

  /**
   * Further headers of the response. The receipt of an original gets the local copy's timestamp,
   * because the receipt itself does not show which copy it was made from.
   */
  public Map<String, String> headers() {
    return ofOriginal ? Map.of("Parley-Timestamp", Times.rfc3339(header.timestamp())) : Map.of();
  }

  /** Whether a head covers the entry, with the witnesses that were asked for. */
  boolean isSigned() {
    return head(heads.state().log(origin)).isPresent();
  }

  /** Whether there is no further signature to wait for. */
  public boolean isComplete() {
    if (witnesses.isPresent()) {
      return isSigned();
    }
    HeadsState state = heads.state();
    // Expect every live peer to cosign, except the log's own node, and peers that have sent no key.
    List<String> expected =
        heads.peers().stream()
            .filter(peer -> peer.state() == Peer.State.LIVE)
            .map(Peer::node)
            .filter(node -> !node.equals(origin.node()) && state.current(node).isPresent())
            .map(KeyNames::witness)
            .toList();
    return state.log(origin).heads().stream()
        .anyMatch(head -> head.size() > sequence && head.witnesses().containsAll(expected));
  }

  /** The head for the receipt, among those that cover the entry and have enough witnesses. */
  private Optional<Head> head(SignedLog log) {
    List<Head> witnessed =
        log.heads().stream()
            .filter(head -> head.witnesses().size() >= witnesses.orElse(0))
            .toList();
    return new SignedLog(origin, witnessed, log.writing(), List.of()).covering(sequence);
  }

  /**
   * The receipt under the best head so far. Fails with {@link ProblemKind#NOT_SIGNED} if none will
   * do.
   */
  public byte[] read() {
    if (ofOriginal) {
      return original().receipt(withBody).toString().getBytes(UTF_8);
    }
    Head head = signedHead();
    return receipt(withBody ? readable(entries.entry(origin, sequence)) : header, head)
        .getBytes(UTF_8);
  }

  private Original original() {
    Entry copy = EntryAccess.withBody(entries.state(), readable(entries.entry(origin, sequence)));
    return Original.of(copy)
        .orElseThrow(
            () ->
                RequestException.invalid(
                    "of: got original, but entry %s/%d is not a copy from another cluster"
                        .formatted(origin, sequence)));
  }

  /** As {@link #read}, but empty if the receipt would have no body. */
  public Optional<String> readWithBody() {
    Head head = signedHead();
    Entry entry = readable(entries.entry(origin, sequence));
    return withBody && entry.hasBody() ? Optional.of(receipt(entry, head)) : Optional.empty();
  }

  /** Fails with {@link ProblemKind#NOT_SIGNED} if {@link #read} would. */
  public void requireSigned() {
    SignedLog log = heads.state().log(origin);
    if (head(log).isEmpty()) {
      throw notSigned(log);
    }
  }

  private Head signedHead() {
    // The log may have been cut while the request waited.
    if (sequence < entries.firstSequence(origin)) {
      throw unknown();
    }
    SignedLog log = heads.state().log(origin);
    return head(log).orElseThrow(() -> notSigned(log));
  }

  private String receipt(Entry entry, Head head) {
    InclusionProof proof =
        entries.tiles(heads.tiles()).tree(origin, head.size()).inclusion(sequence);
    // Verify the proof now, because the receipt's holder may not do so for years.
    if (!proof.verify(entry.leaf(), head.root())) {
      throw SignedLogs.mismatch(origin);
    }
    Receipt receipt =
        withBody && entry.hasBody()
            ? Receipt.of(entry.canonical(), entry.salt(), entry.payload(), proof, head.note())
            : Receipt.of(entry.canonical(), null, null, proof, head.note());
    return receipt.toString();
  }

  private RequestException notSigned(SignedLog log) {
    String entry = origin + "/" + sequence;
    String cause =
        log.covering(sequence)
            .map(
                head ->
                    "The head that covers entry %s has %d of %d witnesses so far %s"
                        .formatted(
                            entry, head.witnesses().size(), witnesses.orElse(0), head.witnesses()))
            .orElseGet(() -> "No signed head at this node covers entry %s yet".formatted(entry));
    return new RequestException(ProblemKind.NOT_SIGNED, cause + "; retry later");
  }
}
