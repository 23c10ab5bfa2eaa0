package io.parley.app.statement;

import io.parley.app.view.EventTime;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.EntryRef;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The last entry of a statement, which holds its totals and completes it. It also records how far
 * the statement has read each log (its <b>cursor</b>), so that anyone can compute the statement
 * again.
 *
 * @param serial its place among all statements of the view, from 1
 * @param previous the opening of the statement before it, which may be of another period
 * @param logs how far it has read each log
 * @param erasers the versions of those origins without a log whose erasures it has applied; null if
 *     an earlier release has made it
 * @param account of the entries that it has read, and no earlier statement of the period
 * @param missing the nodes that had not reported when it was forced
 * @param partial whether entries may have expired before they could be billed
 * @param by who asked for it; null if it was due
 */
public record Summary(
    Heading heading,
    Place place,
    long serial,
    @Nullable EntryRef previous,
    List<Log> logs,
    @Nullable VersionVector erasers,
    Figures figures,
    Account account,
    boolean forced,
    List<String> missing,
    boolean partial,
    @Nullable String by) {

  /** A log up to a version, which has so many entries and this Merkle root. */
  public record Log(Origin origin, long version, long size, Hash root) {
    public JsonObjectBuilder json() {
      return Records.object()
          .add("origin", origin.toString())
          .add("version", version)
          .add("size", size)
          .add("root", root.hex());
    }
  }

  /**
   * Where the other entries are.
   *
   * @param opening names the statement
   * @param opened the opening's timestamp
   * @param linesAfter the version of the last entry before the lines
   * @param hash the SHA-256 of the digests of the identities' entries and the lines, in their order
   * @param latestIn for each {@code latest} value, the version of the line that has its text, or 0.
   *     A summary cannot be erased, so it does not store that text itself
   */
  public record Place(
      EntryRef opening, long opened, long linesAfter, Hash hash, Map<String, Long> latestIn) {}

  /**
   * What all lines add up to.
   *
   * @param entries those that it bills
   * @param keys the number of lines
   * @param rejected the entries of the period so far that the view cannot read
   * @param repeats those that it leaves out because another period has billed an expired copy
   * @param earliest the least timestamp of a billed entry; the opening's if there is none
   * @param values {@code unique} is null, because keys may share values
   * @param credited the entries of earlier statements that it takes back
   */
  public record Figures(
      long entries,
      long keys,
      long rejected,
      long repeats,
      long earliest,
      List<@Nullable String> values,
      long credited) {}

  /** As in the member {@code statement} of its entries. */
  public String id() {
    return place.opening().toString();
  }

  /**
   * How far the statement has read the log. It bills the period's entries up to here, except those
   * that earlier statements have read.
   */
  public VersionVector cursor() {
    return VersionVector.of(logs.stream().collect(Collectors.toMap(Log::origin, Log::version)));
  }

  /**
   * This summary, with each text of {@link Place#latestIn} looked up by its line and the value's
   * position.
   */
  public Summary withTexts(BiFunction<EntryRef, Integer, Optional<String>> lookUp) {
    if (place.latestIn().isEmpty()) {
      return this;
    }
    List<@Nullable String> values = new ArrayList<>(figures.values());
    for (int i = 0; i < values.size(); i++) {
      Long line = place.latestIn().get(heading.definition().values().get(i).name());
      if (line != null) {
        values.set(
            i,
            line == 0
                ? null
                : lookUp.apply(new EntryRef(place.opening().origin(), line), i).orElse(null));
      }
    }
    Figures shown =
        new Figures(
            figures.entries(),
            figures.keys(),
            figures.rejected(),
            figures.repeats(),
            figures.earliest(),
            values,
            figures.credited());
    return new Summary(
        heading, place, serial, previous, logs, erasers, shown, account, forced, missing, partial,
        by);
  }

  public JsonObjectBuilder json() {
    // The texts of latest values are blanked, because they must stay erasable with their lines.
    Figures stored = withTexts((line, value) -> Optional.empty()).figures;
    JsonArrayBuilder all = Records.array();
    logs.forEach(log -> all.add(log.json()));
    JsonObjectBuilder versions = Records.object();
    if (erasers != null) {
      erasers.asMap().forEach((origin, version) -> versions.add(origin.toString(), version));
    }
    JsonObjectBuilder json =
        Records.of(Records.SUMMARY, id())
            .addAll(heading.json())
            .add("serial", serial)
            .add("previous", Records.value(previous == null ? null : previous.toString()))
            .add("logs", all)
            .add("erasers", versions)
            .add("entries", figures.entries())
            .add("keys", figures.keys())
            .add("rejected", figures.rejected())
            .add("repeats", figures.repeats())
            .add("account", account.json())
            .add("earliest", EventTime.instant(figures.earliest()).toString())
            .add("values", Records.values(heading.definition().values(), stored.values()))
            .add("opened", EventTime.instant(place.opened()).toString())
            .add("linesAfter", place.linesAfter())
            .add("hash", place.hash().hex())
            .add("forced", forced)
            .add("missing", Records.strings(missing))
            .add("partial", partial)
            .add("by", Records.value(by));
    if (!place.latestIn().isEmpty()) {
      JsonObjectBuilder lines = Records.object();
      new TreeMap<>(place.latestIn()).forEach((name, line) -> lines.add(name, line.longValue()));
      json.add("latestIn", lines);
    }
    return figures.credited() == 0 ? json : json.add("credited", figures.credited());
  }

  /** Call it within {@link Records#read}. */
  public static Summary parse(JsonObject json) {
    Heading heading = Heading.parse(json);
    String previous = Records.text(json, "previous");
    return new Summary(
        heading,
        new Place(
            EntryRef.parse(Records.name(json, "statement")),
            time(json, "opened"),
            Records.number(json, "linesAfter"),
            Hash.parse(Records.name(json, "hash")),
            json.get("latestIn") instanceof JsonObject lines
                ? lines.keySet().stream()
                    .collect(Collectors.toMap(name -> name, name -> Records.number(lines, name)))
                : Map.of()),
        Records.number(json, "serial"),
        previous == null ? null : EntryRef.parse(previous),
        Records.member(json, "logs").asJsonArray().getValuesAs(Summary::log),
        json.get("erasers") instanceof JsonObject erasers ? versions(erasers) : null,
        new Figures(
            Records.number(json, "entries"),
            Records.number(json, "keys"),
            Records.number(json, "rejected"),
            json.containsKey("repeats") ? Records.number(json, "repeats") : 0,
            time(json, "earliest"),
            Records.values(heading.definition().values(), Records.member(json, "values")),
            json.containsKey("credited") ? Records.number(json, "credited") : 0),
        json.get("account") instanceof JsonObject account
            ? Account.parse(account)
            : Account.ofBilled(Records.number(json, "entries"), json.getBoolean("partial", false)),
        json.getBoolean("forced", false),
        Records.strings(json, "missing"),
        json.getBoolean("partial", false),
        Records.text(json, "by"));
  }

  private static VersionVector versions(JsonObject json) {
    return VersionVector.of(
        json.keySet().stream()
            .collect(Collectors.toMap(Origin::parse, origin -> Records.number(json, origin))));
  }

  private static Log log(JsonObject json) {
    return new Log(
        Origin.parse(Records.name(json, "origin")),
        Records.number(json, "version"),
        Records.number(json, "size"),
        Hash.parse(Records.name(json, "root")));
  }

  private static long time(JsonObject json, String name) {
    return EventTime.micros(Instant.parse(Records.name(json, name)));
  }
}
