package io.parley.app.site;

import com.google.protobuf.ByteString;
import io.parley.app.site.proto.Lane;
import io.parley.app.site.proto.Mark;
import io.parley.app.site.proto.Page;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.EntryFilter;
import io.parley.replica.Limits;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.Patterns;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * How far the receiving end of a site link has got in the sender's logs.
 *
 * <p>An entry is <b>passed</b> once the link has moved beyond it, whether it was delivered, was in
 * another stream, or was gone. A {@link Mark} says how many entries of one origin's log are passed.
 * Each stream pattern has its own marks, so a pattern that is added to a site's rules is sent from
 * the beginning. On the wire, patterns with equal marks share a {@link Lane}. Immutable.
 */
public final class Position {
  public static final Position NONE = new Position(new TreeMap<>());

  private static final Comparator<Mark> FURTHER =
      Comparator.comparingLong(Mark::getSize).thenComparingLong(Mark::getVersion);

  /**
   * The progress of one stream pattern.
   *
   * @param complete every entry from before this time is passed
   */
  private record Track(SortedMap<Origin, Mark> marks, long complete) {
    static final Track EMPTY = new Track(new TreeMap<>(), 0);

    Track merge(Track other) {
      SortedMap<Origin, Mark> all = new TreeMap<>(marks);
      other.marks.forEach((origin, mark) -> all.merge(origin, mark, Position::further));
      return new Track(all, Math.max(complete, other.complete));
    }
  }

  private final SortedMap<String, Track> tracks;

  private Position(SortedMap<String, Track> tracks) {
    this.tracks = tracks;
  }

  /**
   * The mark with more entries, but with the greater {@code latest} of the two. That field is the
   * greatest timestamp that was ever passed. It must not fall, even if the entry belonged to a
   * history that the sender has since given up, as after a restore.
   */
  private static Mark further(Mark one, Mark other) {
    return (FURTHER.compare(one, other) >= 0 ? one : other)
        .toBuilder().setLatest(Math.max(one.getLatest(), other.getLatest())).build();
  }

  private static Track track(Collection<Mark> marks, long complete) {
    SortedMap<Origin, Mark> byOrigin = new TreeMap<>();
    for (Mark mark : marks) {
      if (mark.getSize() < 0 || mark.getVersion() < 0 || mark.getVersion() > Limits.MAX_VERSION) {
        throw new InvalidInputException("mark: got a size or version that no log has");
      }
      byOrigin.put(Origin.parse(mark.getOrigin()), mark);
    }
    return new Track(byOrigin, complete);
  }

  /** Reads lanes. Those of one pattern are merged. */
  public static Position of(List<Lane> lanes) {
    SortedMap<String, Track> tracks = new TreeMap<>();
    for (Lane lane : lanes) {
      Track track = track(lane.getMarksList(), lane.getComplete());
      for (String pattern : lane.getPatternsList()) {
        tracks.merge(pattern, track, Track::merge);
      }
    }
    return new Position(tracks);
  }

  /** The marks of all lanes. A log has one in each lane that has passed some of it. */
  public static Stream<Mark> marks(List<Lane> lanes) {
    return lanes.stream().flatMap(lane -> lane.getMarksList().stream());
  }

  /** Patterns that are equally far share a lane. */
  public List<Lane> lanes() {
    Map<Track, Lane.Builder> lanes = new LinkedHashMap<>();
    tracks.forEach(
        (pattern, track) ->
            lanes
                .computeIfAbsent(
                    track,
                    first ->
                        Lane.newBuilder()
                            .addAllMarks(track.marks().values())
                            .setComplete(track.complete()))
                .addPatterns(pattern));
    return lanes.values().stream().map(Lane.Builder::build).toList();
  }

  /** A hash of the position. A page names the position that it follows by this hash. */
  public ByteString hash() {
    return Wire.bytes(Hash.sha256(Page.newBuilder().addAllLanes(lanes()).build().toByteArray()));
  }

  /** Selects the streams of some patterns. */
  public static EntryFilter filter(Collection<String> patterns) {
    return EntryFilter.ALL.inStreams(patterns.stream().map(StreamPattern::new).toList());
  }

  /** All stream patterns that were ever sent. */
  public Set<String> patterns() {
    return Collections.unmodifiableSet(tracks.keySet());
  }

  /** Merges the tracks of all patterns that include this stream or pattern. */
  private Track covering(String streams) {
    return tracks.entrySet().stream()
        .filter(one -> Patterns.covers(one.getKey(), streams))
        .map(Map.Entry::getValue)
        .reduce(Track::merge)
        .orElse(Track.EMPTY);
  }

  /** How far a log is passed for a stream or pattern. All its fields are 0 if it is not at all. */
  public Mark mark(String streams, Origin origin) {
    return covering(streams).marks().getOrDefault(origin, Mark.getDefaultInstance());
  }

  /** The versions up to which all these patterns are passed. */
  public VersionVector cursor(List<String> patterns) {
    return patterns.stream()
        .map(
            pattern -> {
              Map<Origin, Long> versions = new HashMap<>();
              covering(pattern)
                  .marks()
                  .forEach((origin, mark) -> versions.put(origin, mark.getVersion()));
              return VersionVector.of(versions);
            })
        .reduce(VersionVector::minimum)
        .orElse(VersionVector.EMPTY);
  }

  /** The time before which every entry of these patterns is passed. */
  public long complete(List<String> patterns) {
    return patterns.stream()
        .mapToLong(one -> covering(one).complete())
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** The position once some patterns have reached these marks. None moves back. */
  public Position advance(List<String> patterns, Collection<Mark> marks, long complete) {
    Track reached = track(marks, complete);
    SortedMap<String, Track> next = new TreeMap<>(tracks);
    patterns.forEach(pattern -> next.put(pattern, covering(pattern).merge(reached)));
    return new Position(next);
  }

  /** Replaces each mark, given its pattern. */
  public Position map(BiFunction<String, Mark, Mark> change) {
    SortedMap<String, Track> next = new TreeMap<>();
    tracks.forEach(
        (pattern, track) -> {
          SortedMap<Origin, Mark> marks = new TreeMap<>(track.marks());
          marks.replaceAll((origin, mark) -> change.apply(pattern, mark));
          next.put(pattern, new Track(marks, track.complete()));
        });
    return new Position(next);
  }
}
