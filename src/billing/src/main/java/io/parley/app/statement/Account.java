package io.parley.app.statement;

import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts entries by their {@link Fate}, such as billed, repeated, rejected or erased, and by the
 * site that sent them. An account covers a billing period, or the entries that one statement has
 * read. A count can be unknown. Immutable.
 *
 * @param anywhere the counts that cannot be assigned to a site
 * @param bySite the cluster's own entries are under {@link #OWN}
 */
public record Account(Fates anywhere, SortedMap<String, Fates> bySite) {
  /** The key of the cluster's own entries. No site has this name. */
  public static final String OWN = "";

  public static final Account EMPTY = new Account(Fates.NONE, Collections.emptySortedMap());

  /** Collects counts. For one thread. */
  public static final class Builder {
    private final SortedMap<String, Fates> bySite = new TreeMap<>();
    private Fates anywhere = Fates.NONE;

    /** The site is null for the cluster's own entries. */
    public Builder add(@Nullable String site, Fates fates) {
      if (!fates.equals(Fates.NONE)) {
        bySite.merge(site == null ? OWN : site, fates, Fates::plus);
      }
      return this;
    }

    public Builder addAnywhere(Fates fates) {
      anywhere = anywhere.plus(fates);
      return this;
    }

    public Builder add(Account other) {
      other.bySite.forEach(this::add);
      return addAnywhere(other.anywhere);
    }

    public Account build() {
      return new Account(anywhere, Collections.unmodifiableSortedMap(new TreeMap<>(bySite)));
    }
  }

  public Account plus(Account other) {
    return new Builder().add(this).add(other).build();
  }

  public Fates total() {
    return bySite.values().stream().reduce(anywhere, Fates::plus);
  }

  /** A count of a site is unknown if some entries with that fate may be of any site. */
  public Fates of(String site) {
    return bySite
        .getOrDefault(site, Fates.NONE)
        .plus(
            Fates.unknown(Stream.of(Fate.values()).filter(anywhere::mayHave).toArray(Fate[]::new)));
  }

  /** The same entries, once a statement has billed the unbilled ones. */
  public Account billed() {
    Builder billed = new Builder().addAnywhere(anywhere);
    bySite.forEach(
        (site, fates) -> {
          long count = fates.count(Fate.UNBILLED);
          billed.add(
              site, fates.plus(Fates.of(Fate.UNBILLED, -count)).plus(Fates.of(Fate.BILLED, count)));
        });
    return billed.build();
  }

  /** Whether a statement would record more than repeats, which cost nobody anything. */
  public boolean needsStatement() {
    Fates total = total();
    return Stream.of(Fate.values()).anyMatch(fate -> fate != Fate.REPEATED && total.mayHave(fate));
  }

  /** As a summary has it, without the counts that are 0. */
  JsonObjectBuilder json() {
    JsonArrayBuilder sites = Records.array();
    bySite.forEach(
        (site, fates) ->
            sites.add(json(fates).add("site", Records.value(site.equals(OWN) ? null : site))));
    return json(anywhere).add("sites", sites);
  }

  private static JsonObjectBuilder json(Fates fates) {
    JsonObjectBuilder json = Records.object();
    Stream.of(Fate.values())
        .filter(fate -> fates.count(fate) != 0)
        .forEach(fate -> json.add(fate.label(), fates.count(fate)));
    List<String> unknown =
        Stream.of(Fate.values()).filter(fate -> !fates.isKnown(fate)).map(Fate::label).toList();
    return unknown.isEmpty() ? json : json.add("unknown", Records.strings(unknown));
  }

  /** Call it within {@link Records#read}. */
  static Account parse(JsonObject json) {
    Builder account = new Builder().addAnywhere(fates(json));
    for (JsonValue site : Records.member(json, "sites").asJsonArray()) {
      account.add(Records.text(site.asJsonObject(), "site"), fates(site.asJsonObject()));
    }
    return account.build();
  }

  private static Fates fates(JsonObject json) {
    List<String> unknown =
        json.containsKey("unknown") ? Records.strings(json, "unknown") : List.of();
    Fates fates = Fates.NONE;
    for (Fate fate : Fate.values()) {
      fates =
          json.containsKey(fate.label())
              ? fates.plus(Fates.of(fate, Records.number(json, fate.label())))
              : fates;
      fates = unknown.contains(fate.label()) ? fates.plus(Fates.unknown(fate)) : fates;
    }
    return fates;
  }

  /** For a statement of an earlier release, which has not counted what it left out. */
  static Account ofBilled(long entries, boolean partial) {
    Fates unknown = Fates.unknown(Fate.REPEATED, Fate.REJECTED, Fate.CONFLICT, Fate.ERASED);
    return new Builder()
        .addAnywhere(Fates.of(Fate.BILLED, entries).plus(unknown))
        .addAnywhere(partial ? Fates.unknown(Fate.LOST) : Fates.NONE)
        .build();
  }
}
