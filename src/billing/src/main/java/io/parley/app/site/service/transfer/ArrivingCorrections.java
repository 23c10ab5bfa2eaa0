package io.parley.app.site.service.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.site.LinkException;
import io.parley.app.site.Position;
import io.parley.app.site.RefusedEntry;
import io.parley.app.site.proto.ErasedCorrection;
import io.parley.app.site.proto.Missed;
import io.parley.app.site.proto.Page;
import io.parley.app.site.service.transfer.Arrivals.Arrival;
import io.parley.app.view.Correction;
import io.parley.crdt.Origin;
import io.parley.entry.Original;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.stream.Corrections;
import io.parley.replica.internal.stream.Patterns;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.internal.Originals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Orders the corrections in one received page, so that each event ends up as its sender has it. A
 * correction voids or replaces an earlier event, and the last correction in the log wins. So
 * corrections must be stored in the sender's order, and an erased correction must still void its
 * event.
 *
 * <p>Suppose that a shop is split, and that n1 changes a sale to 8 at 10:00, and n2 to 9 at 10:05.
 * At the shop, 9 wins. If n2's correction arrives first, storing n1's would make 8 win here. So
 * {@link #arrange} appends the 9 once more after it. Each instance serves one page.
 */
final class ArrivingCorrections {
  /** The payload for an erased correction. It holds no replacement, and so is read as a void. */
  private static final byte[] NO_BODY = "{}".getBytes(UTF_8);

  private final Host host;
  private final Source source;

  /** Stand-ins for the new corrections that the sender has erased, and sends without bodies. */
  private final List<Entry> erased = new ArrayList<>();

  /** The sender's latest correction of each event that is here already, by its copy's identity. */
  private final Map<Hash, Entry> latestStored = new HashMap<>();

  /**
   * @param position has passed the erased corrections that have come before
   */
  ArrivingCorrections(
      Host host, Source source, Page page, List<Arrival> arrivals, Position position) {
    this.host = host;
    this.source = source;
    page.getErasedCorrectionsList().stream()
        .map(one -> standIn(one, source.patterns()))
        .filter(one -> one.timestamp() > position.mark(one.stream(), one.origin()).getLatest())
        .forEach(erased::add);
    Set<Hash> identities =
        Stream.concat(erased.stream(), arrivals.stream().map(Arrival::original))
            .filter(ArrivingCorrections::isCorrection)
            .map(this::identityOfCopy)
            .collect(Collectors.toSet());
    if (!identities.isEmpty()) {
      LogIndex index = host.localIndex();
      index.locate(identities).values().stream()
          .flatMap(List::stream)
          .flatMap(place -> index.find(place).stream())
          .filter(copy -> copy.attributes().from() != null && isCorrection(copy))
          .sorted(Comparator.comparingLong(ArrivingCorrections::senderTimestamp))
          .forEach(
              copy -> latestStored.put(Objects.requireNonNull(copy.header().identity()), copy));
    }
  }

  /** Stands for an erased correction. Only the fields that were sent are real. */
  private static Entry standIn(ErasedCorrection one, List<String> patterns) {
    try {
      if (!Patterns.anyCovers(patterns, one.getStream())
          || StatementStreams.includes(one.getStream())) {
        throw new IllegalArgumentException("the stream is not one of " + patterns);
      }
      Identity identity = Correction.identityOf(Correction.named(one.getMediaType()).subject());
      return new NewEntry(
              one.getStream(),
              one.getMediaType(),
              NO_BODY,
              new EntryAttributes(null, identity, null))
          .at(
              // The real version and salt are not sent, so these two are placeholders.
              new Stamp(Origin.parse(one.getOrigin()), one.getSequence() + 1, one.getTimestamp()),
              one.getSequence(),
              new byte[Entry.SALT_BYTES]);
    } catch (IllegalArgumentException e) {
      throw new LinkException(LinkException.INVALID, RefusedEntry.message(one, e.getMessage()), e);
    }
  }

  private static boolean isCorrection(Entry entry) {
    return Correction.in(entry).isPresent();
  }

  static boolean isCorrection(NewEntry copy) {
    return Corrections.isCorrection(copy.mediaType(), copy.attributes().writer());
  }

  /**
   * Divides the copies into runs of events, and single corrections, in their order. The log may
   * skip a correction as a repeat, and the caller can tell that only if it appends it alone.
   */
  static List<List<NewEntry>> apart(List<Arrival> arrivals) {
    List<List<NewEntry>> runs = new ArrayList<>();
    boolean open = false;
    for (Arrival one : arrivals) {
      boolean isEvent = !isCorrection(one.copy());
      if (!open || !isEvent) {
        runs.add(new ArrayList<>());
      }
      runs.get(runs.size() - 1).add(one.copy());
      open = isEvent;
    }
    return runs;
  }

  private Hash identityOfCopy(Entry original) {
    return Originals.identity(source.name(), Originals.subject(original)).hash(original.stream());
  }

  /** A copy's place in the order of its sender's log. */
  private static long senderTimestamp(Entry copy) {
    return Objects.requireNonNull(copy.attributes().from()).timestamp();
  }

  /** Why an entry of a page is refused; empty if it is an event, or an allowed correction. */
  static Optional<String> refusal(Host host, Source source, Entry entry) {
    if (!entry.mediaType().startsWith(Corrections.PREFIX)) {
      return Optional.empty();
    }
    // A log can have old entries that any writer gave this type, and a copy does not show that.
    return entry.attributes().writer() == null || !isCorrection(entry)
        ? Optional.of("it has the media type of a correction, but was not written as one")
        : streamRefusal(host, source, entry.stream());
  }

  /** Why the sender may not correct a stream; empty if it may. */
  private static Optional<String> streamRefusal(Host host, Source source, String stream) {
    if (!source.corrects()) {
      return Optional.of("it is a correction, and the site's rules lack up.corrections");
    }
    return Patterns.anyCovers(host.correctionLocks(), stream)
        ? Optional.of(
            "it is a correction, and %s forbids corrections of this stream"
                .formatted(source.isSite() ? "headquarters" : "the site"))
        : Optional.empty();
  }

  /**
   * Returns what is to be stored. An erased correction becomes a void.
   *
   * @param covered the page's entries that an erasure here covers
   * @param dropped gets what is erased and leaves no void
   */
  List<Arrival> arrange(
      WriteBatch batch, List<Arrival> kept, List<Entry> covered, List<Missed> dropped) {
    List<Arrival> all = new ArrayList<>(kept);
    for (Entry one : Stream.concat(erased.stream(), covered.stream()).toList()) {
      if (isCorrection(one) && streamRefusal(host, source, one.stream()).isEmpty()) {
        // Insert the void at its place in the sender's order.
        int later = all.size();
        while (later > 0 && all.get(later - 1).original().timestamp() > one.timestamp()) {
          later--;
        }
        all.add(later, voidFor(one));
      } else {
        dropped.add(Shortfalls.single(one, true));
      }
    }
    Map<Hash, Entry> last = new LinkedHashMap<>();
    all.stream()
        .map(Arrival::original)
        .filter(ArrivingCorrections::isCorrection)
        .forEach(one -> last.put(identityOfCopy(one), one));
    last.forEach((identity, one) -> newerToRepeat(identity, one).ifPresent(all::add));
    return all;
  }

  private Arrival voidFor(Entry original) {
    Correction here =
        Correction.named(original.mediaType()).copiedFrom(source.name(), original.stream());
    EntryAttributes attributes =
        new EntryAttributes(
            null, Correction.identityOf(here.subject()), Original.writer(source.name()));
    return new Arrival(
        original, new NewEntry(original.stream(), here.mediaType(), NO_BODY, attributes), true);
  }

  /**
   * The stored correction that must be appended again after an arriving one. After a split at the
   * sender, an older correction can arrive after a newer one. The last in the log wins, so the
   * newer one is repeated, as a void if it has been erased.
   */
  private Optional<Arrival> newerToRepeat(Hash identity, Entry arriving) {
    return Optional.ofNullable(latestStored.get(identity))
        .filter(copy -> senderTimestamp(copy) > arriving.timestamp())
        .flatMap(
            copy ->
                Originals.of(copy)
                    .map(
                        original ->
                            host.removals().erasures().coversFirstWrite(copy)
                                ? voidFor(original)
                                : new Arrival(original, NewEntry.copyOf(copy, false), true)));
  }
}
