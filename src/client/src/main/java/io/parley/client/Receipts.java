package io.parley.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.call.ProofRead;
import io.parley.client.internal.http.Addresses;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Fetches {@link Receipt}s. A receipt needs a <b>signed head</b> that covers the entry: the size
 * and root hash of the log, signed by its node and cosigned by other nodes as <b>witnesses</b>. A
 * fetch retries until a node has both, and throws {@link UnavailableException} after the client's
 * timeout. Immutable.
 *
 * @since 1.0.0
 */
public final class Receipts {
  private final Nodes nodes;

  /** Empty for the node's default. */
  private final String witnesses;

  private final boolean payload;
  private final boolean original;

  Receipts(Nodes nodes) {
    this(nodes, "", true, false);
  }

  private Receipts(Nodes nodes, String witnesses, boolean payload, boolean original) {
    this.nodes = nodes;
    this.witnesses = witnesses;
    this.payload = payload;
    this.original = original;
  }

  /**
   * Waits for at least so many cosignatures. By default, a node waits briefly for its live peers.
   */
  public Receipts withWitnesses(int count) {
    return new Receipts(nodes, Arguments.witnesses(count), payload, original);
  }

  /** Leaves out payload, writer, key and identity, as a node does for auditors. */
  public Receipts withoutPayload() {
    return new Receipts(nodes, witnesses, false, original);
  }

  /**
   * For entries that came from a {@linkplain Entry#site site}, fetches the receipts of their
   * originals. Those verify with the site's key, and have no witnesses. For any other entry, or one
   * without a payload, a fetch throws {@link RefusedException}.
   */
  public Receipts ofOriginals() {
    return new Receipts(nodes, witnesses, payload, true);
  }

  /**
   * The receipt of this entry, not yet verified.
   *
   * @throws InvalidReceiptException if the nodes have an entry with another timestamp in its place,
   *     as after a fork or restamping
   */
  public Receipt fetch(Appended id) {
    return Outcome.of(fetchAsync(id));
  }

  /** As {@link #fetch(Appended)}, by the entry's id. */
  public Receipt fetch(Entry entry) {
    return fetch(entry.id());
  }

  /** The receipt of the entry at this place, not yet verified. */
  public Receipt fetch(String origin, long sequence) {
    return Outcome.of(fetchAsync(origin, sequence));
  }

  /** As {@link #fetch(Appended)}, without waiting. */
  public CompletableFuture<Receipt> fetchAsync(Appended id) {
    return read(id.origin(), id.sequence(), id.timestamp());
  }

  /** As {@link #fetch(Entry)}, without waiting. */
  public CompletableFuture<Receipt> fetchAsync(Entry entry) {
    return fetchAsync(entry.id());
  }

  /** As {@link #fetch(String, long)}, without waiting. */
  public CompletableFuture<Receipt> fetchAsync(String origin, long sequence) {
    return read(origin, sequence, null);
  }

  /**
   * The keys that a node knows, with a quorum that makes a majority of the nodes. Review it once
   * and keep it: a policy that is fetched with each receipt proves nothing against that node.
   */
  public TrustPolicy suggestedPolicy() {
    return Outcome.of(suggestedPolicyAsync());
  }

  /** As {@link #suggestedPolicy}, without waiting. */
  public CompletableFuture<TrustPolicy> suggestedPolicyAsync() {
    return ProofRead.start(
        nodes, "tlog/policy", response -> TrustPolicy.parse(new String(response.body(), UTF_8)));
  }

  private CompletableFuture<Receipt> read(
      String origin, long sequence, @Nullable Instant timestamp) {
    // The node may wait for the signatures, but only for half of the time that the client allows
    // one node. If it used all of that, the client would take it to be unreachable.
    Duration wait = nodes.turn(0).dividedBy(2).truncatedTo(ChronoUnit.MILLIS);
    String path =
        "log/entries/%s/%s/receipt?wait=%s%s"
            .formatted(
                Nodes.segment(Arguments.attribute("origin", origin)),
                sequence,
                wait,
                payload ? "" : "&payload=false");
    return ProofRead.start(
        nodes,
        Nodes.withParameter(original ? path + "&of=original" : path, "witnesses", witnesses),
        response -> matching(response, origin, sequence, timestamp));
  }

  /** Parses a receipt, and checks that it is for the entry that was asked for. */
  private Receipt matching(
      HttpResponse<byte[]> response, String origin, long sequence, @Nullable Instant timestamp) {
    String source = "receipt from " + Addresses.node(response.uri());
    Receipt receipt = Receipt.parse(new String(response.body(), UTF_8), source);
    Appended got = original ? copy(response, origin, sequence, source) : receipt.id();
    if (!got.origin().equals(origin) || got.sequence() != sequence) {
      throw new InvalidReceiptException(
          "%s: got entry %s/%s, want %s/%s"
              .formatted(source, got.origin(), got.sequence(), origin, sequence),
          null);
    }
    if (timestamp != null && !got.timestamp().equals(timestamp)) {
      throw new InvalidReceiptException(
          "%s: got an entry %s/%s written at %s, want %s; the log may have forked or been restamped"
              .formatted(source, origin, sequence, got.timestamp(), timestamp),
          null);
    }
    return receipt;
  }

  /**
   * Returns the id of the copy that was asked for, when the receipt is that of its original. Such a
   * receipt names the site's entry, so the copy's timestamp comes from a response header.
   */
  private static Appended copy(
      HttpResponse<byte[]> response, String origin, long sequence, String source) {
    String written =
        response
            .headers()
            .firstValue("Parley-Timestamp")
            .orElseThrow(
                () ->
                    new InvalidReceiptException(
                        source + ": got no header Parley-Timestamp, want one", null));
    return new Appended(origin, sequence, Instant.parse(written));
  }
}
