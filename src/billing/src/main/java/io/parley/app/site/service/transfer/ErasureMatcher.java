package io.parley.app.site.service.transfer;

import com.google.protobuf.ByteString;
import io.parley.app.site.Position;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.EntryErasure;
import io.parley.app.site.proto.ErasedContent;
import io.parley.app.site.proto.KeyErasure;
import io.parley.app.site.proto.Reach;
import io.parley.app.site.proto.Ref;
import io.parley.app.site.proto.Relayed;
import io.parley.app.view.Correction;
import io.parley.crdt.Origin;
import io.parley.entry.ErasureReach;
import io.parley.entry.FirstWrite;
import io.parley.entry.Original;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.Provenance;
import io.parley.retention.Erasures;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the entries in this cluster that another cluster's erasures refer to. It erases nothing.
 *
 * <p>An entry that crosses a site link is appended again at the other end. The sender's entry is
 * the <b>original</b>, and the receiver's entry is a <b>copy</b>. The two have different positions
 * in different logs, so an erasure is matched by the hashes of the entry's identity, key or
 * content. {@link ErasureReceiver} decides which of these searches a batch needs.
 */
record ErasureMatcher(Host host, Search search) {
  /**
   * At a site: the corrections of erased events whose first entry is cut, so that not even its
   * header is left here. The corrections of other events are found through that header.
   */
  List<ErasedEntry> correctionsOfCut(List<EntryErasure> erasures) {
    Set<EntryRef> originals = new HashSet<>();
    Set<String> streams = new HashSet<>();
    for (EntryErasure one : erasures) {
      if (one.hasOriginal() && one.getReach() == Reach.EVENT) {
        EntryRef ref =
            new EntryRef(
                Origin.parse(one.getOriginal().getOrigin()), one.getOriginal().getVersion());
        if (host.log().entry(ref, EntryFilter.ALL).isEmpty()) {
          originals.add(ref);
          streams.add(one.getStream());
        }
      }
    }
    List<ErasedEntry> found = new ArrayList<>();
    if (!originals.isEmpty()) {
      // The identity of their corrections is unknown if they had no id, so all headers are read.
      for (Origin origin : host.state().origins().keySet()) {
        search.scan(
            host.index(),
            Position.filter(streams),
            origin,
            one ->
                Correction.in(one)
                    .map(Correction::original)
                    .filter(originals::contains)
                    .ifPresent(original -> found.add(new ErasedEntry(one, ErasureReach.EVENT))));
      }
    }
    return found;
  }

  /**
   * At a site: the own entry whose copy headquarters has erased, if the entry still has its body.
   */
  Optional<Entry> original(EntryErasure erasure) {
    Ref ref = erasure.getOriginal();
    return erasure.hasOriginal()
        ? search
            .withBody(new EntryRef(Origin.parse(ref.getOrigin()), ref.getVersion()))
            .filter(entry -> Wire.bytes(entry.digest()).equals(erasure.getOriginalDigest()))
        : Optional.empty();
  }

  /**
   * At a site: the entries with the same identity and content as an erased entry. Headquarters
   * cannot name the duplicates that this site has not sent yet. The skew is negated, because {@link
   * Source#skew} is the lead of headquarters here, and the comparison needs the site's.
   */
  List<ErasedEntry> equalToOriginals(Source source, List<EntryErasure> erasures) {
    List<EntryErasure> described = erasures.stream().filter(EntryErasure::hasContent).toList();
    List<ErasedContent> contents = described.stream().map(EntryErasure::getContent).toList();
    return search
        .withIdentities(
            contents.stream().map(one -> Wire.hash(one.getIdentity())).collect(Collectors.toSet()),
            described.stream().map(EntryErasure::getStream).collect(Collectors.toSet()))
        .filter(Entry::hasBody)
        .flatMap(
            entry ->
                described.stream()
                    .filter(
                        one ->
                            ErasedContents.covering(List.of(one.getContent()), -source.skew())
                                .test(entry))
                    .map(one -> ErasedEntry.namedBy(one, entry)))
        .toList();
  }

  /**
   * Selects the entries that came from the cluster that has erased. For such an entry it gives the
   * form that the entry had after crossing its first link, and for any other entry nothing.
   */
  interface FirstCopy {
    Optional<Entry> of(Entry entry);
  }

  /** Selects the copies that came directly from a cluster. */
  static FirstCopy sentBy(String sender) {
    return entry ->
        Optional.ofNullable(entry.attributes().from())
            .filter(from -> from.site().equals(sender))
            .map(from -> entry);
  }

  /**
   * Selects the copies that headquarters has passed on from another site. They have crossed two
   * links, so their first copy is the one that headquarters had.
   */
  private static FirstCopy passedOnFrom(String site) {
    return entry ->
        sentBy(Provenance.HQ)
            .of(entry)
            .flatMap(Original::of)
            .flatMap(original -> sentBy(site).of(original.entry()));
  }

  /** The copies here of what other sites have erased. Each search may read the archive. */
  List<ErasedEntry> relayed(List<Relayed> all) {
    List<ErasedEntry> found = new ArrayList<>();
    all.stream()
        .collect(Collectors.groupingBy(Relayed::getSite))
        .forEach(
            (site, some) -> {
              Set<String> streams = new HashSet<>();
              some.forEach(one -> streams.addAll(one.getStreamsList()));
              List<KeyErasure> keys =
                  some.stream().filter(Relayed::hasKey).map(Relayed::getKey).toList();
              List<EntryErasure> entries =
                  some.stream().filter(Relayed::hasEntry).map(Relayed::getEntry).toList();
              found.addAll(copiesWithKeys(passedOnFrom(site), keys, streams));
              found.addAll(copiesOf(passedOnFrom(site), entries, streams));
            });
    return found;
  }

  /**
   * The copies of the single entries that their cluster has erased, in the streams of {@code
   * patterns}.
   */
  List<ErasedEntry> copiesOf(
      FirstCopy firstCopy, List<EntryErasure> erasures, Set<String> patterns) {
    Map<Hash, List<EntryErasure>> byIdentity =
        erasures.stream().collect(Collectors.groupingBy(one -> Wire.hash(one.getSubject())));
    return search
        .withIdentities(byIdentity.keySet(), patterns)
        .filter(Entry::hasBody)
        .flatMap(
            copy -> {
              Entry first = firstCopy.of(copy).orElse(null);
              if (first == null) {
                return Stream.empty();
              }
              // An id can be reused for other content, so an entry with an id must also match by
              // the digest of its original, or by its content.
              ByteString digest = Wire.bytes(Original.of(first).orElseThrow().entry().digest());
              return byIdentity.getOrDefault(copy.header().identity(), List.of()).stream()
                  .filter(
                      one ->
                          !one.getHasIdentity()
                              || one.getDigest().equals(digest)
                              || isRepeat(first, one.getCopies()))
                  .map(one -> ErasedEntry.namedBy(one, copy));
            })
        .toList();
  }

  /**
   * Whether a copy is a duplicate of an erased entry. It is matched by content, because the sender
   * cannot name a duplicate whose body it no longer has.
   */
  private static boolean isRepeat(Entry copy, ErasedContent erased) {
    return Objects.requireNonNull(copy.attributes().from()).time() < erased.getBefore()
        && Erasures.contentOf(copy).map(Wire::bytes).equals(Optional.of(erased.getHash()));
  }

  /**
   * The copies that a site's erasures of keys cover. Only copies of that site's own entries
   * qualify, and only those that the site wrote before the erasure.
   */
  List<ErasedEntry> copiesWithKeys(
      FirstCopy firstCopy, List<KeyErasure> erasures, Set<String> patterns) {
    Map<Hash, List<ErasureCell>> byKey =
        erasures.stream()
            .map(one -> KeyErasures.probe(host, one, one.getTime()))
            .collect(Collectors.groupingBy(ErasureCell::target));
    return search
        .withKeys(byKey.keySet(), patterns)
        .filter(
            copy -> {
              Entry sent = firstCopy.of(copy).orElse(null);
              String key = copy.attributes().key();
              if (sent == null || key == null) {
                return false;
              }
              Entry first =
                  FirstWrite.at(copy, Objects.requireNonNull(sent.attributes().from()).time());
              return byKey.getOrDefault(ErasureCell.hashOf(key), List.of()).stream()
                  .anyMatch(one -> one.covers(first));
            })
        .map(ErasedEntry::byKey)
        .toList();
  }
}
