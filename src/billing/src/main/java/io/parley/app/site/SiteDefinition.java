package io.parley.app.site;

import io.parley.app.site.proto.Rules;
import io.parley.checkpoint.CheckpointPolicy;
import io.parley.crdt.InvalidInputException;
import io.parley.json.DefinitionJson;
import io.parley.replica.Limits;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.StatementStreams;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a site, or of a template that sites share. A <b>site</b> is a separate cluster,
 * and its <b>rules</b> say which streams it sends up to headquarters, and which streams and
 * registers it gets down. In the rules, {@code {site}} stands for the site's name.
 *
 * @param template the name of the template that supplies the rules; null if the site has its own
 * @param registers prefixes of names
 * @param erasures whether the site's erasures reach its copies at headquarters
 * @param corrections whether the site may correct the entries that it sends
 */
public record SiteDefinition(
    @Nullable String template,
    List<String> up,
    List<String> down,
    List<String> registers,
    long bytesPerDay,
    boolean erasures,
    boolean corrections) {

  /** A name fits into a stream's name as one token. */
  static final String NAME = "[A-Za-z0-9][A-Za-z0-9_-]{0,63}";

  private static final String PLACEHOLDER = "{site}";
  private static final long DEFAULT_BYTES_PER_DAY = 1L << 30;
  private static final int MAX_ITEMS = 32;

  /**
   * Finds a placeholder that no separator follows. With such a prefix, the site {@code b} would get
   * the registers of {@code berlin}.
   */
  private static final Pattern OPEN_NAME = Pattern.compile("\\{site}(?![^A-Za-z0-9_{-])");

  /** Returns the valid name of a site or a template, as {@code kind} says. */
  public static String requireName(String kind, String name) {
    if (!name.matches(NAME) || name.equalsIgnoreCase(Provenance.HQ)) {
      throw DefinitionJson.wrong(
          kind,
          name,
          "1 to 64 of A-Z a-z 0-9 _ - that begin with a letter or digit, and not \"hq\"");
    }
    return name;
  }

  /** Reads a site's definition. An error names the field. */
  public static SiteDefinition parse(String json) {
    Map<String, @Nullable Object> all =
        DefinitionJson.parse(json, List.of("template", "up", "down", "quota"));
    Object template = all.get("template");
    if (template == null) {
      return withRules(all);
    }
    if (!(template instanceof String name) || all.size() > 1) {
      throw DefinitionJson.wrong("template", template, "a name, and no other field beside it");
    }
    // The other components are placeholders, because the template supplies the rules.
    return new SiteDefinition(
        requireName("template", name), List.of(), List.of(), List.of(), 0, true, false);
  }

  public static SiteDefinition parseTemplate(String json) {
    return withRules(DefinitionJson.parse(json, List.of("up", "down", "quota")));
  }

  private static SiteDefinition withRules(Map<String, @Nullable Object> all) {
    Map<String, @Nullable Object> up = object(all, "up", "streams", "erasures", "corrections");
    Map<String, @Nullable Object> down = object(all, "down", "streams", "registers");
    SiteDefinition definition =
        new SiteDefinition(
            null,
            texts("up.streams", up.get("streams")),
            texts("down.streams", down.get("streams")),
            texts("down.registers", down.get("registers")),
            quota(object(all, "quota", "bytesPerDay").get("bytesPerDay")),
            flag("up.erasures", up.get("erasures"), true),
            flag("up.corrections", up.get("corrections"), false));
    if (definition.up.isEmpty() && definition.down.isEmpty() && definition.registers.isEmpty()) {
      throw new InvalidInputException(
          "definition: got nothing to send, want up.streams, down.streams or down.registers");
    }
    // Making the rules for a sample name validates the patterns and prefixes.
    var _ = definition.rules("site");
    return definition;
  }

  private static Map<String, @Nullable Object> object(
      Map<String, @Nullable Object> all, String field, String... known) {
    return DefinitionJson.only(
        field + ".", DefinitionJson.members(field, all.get(field), MAX_ITEMS), List.of(known));
  }

  private static List<String> texts(String field, @Nullable Object value) {
    return value == null || List.of().equals(value)
        ? List.of()
        : DefinitionJson.texts(field, value, MAX_ITEMS, "texts");
  }

  private static boolean flag(String field, @Nullable Object value, boolean otherwise) {
    if (value != null && !(value instanceof Boolean)) {
      throw DefinitionJson.wrong(field, value, "true or false");
    }
    return value == null ? otherwise : (Boolean) value;
  }

  private static long quota(@Nullable Object value) {
    if (value == null) {
      return DEFAULT_BYTES_PER_DAY;
    }
    if (!(value instanceof String digits) || !digits.matches("[1-9][0-9]{0,14}")) {
      throw DefinitionJson.wrong("quota.bytesPerDay", value, "a whole number of 1 to 15 digits");
    }
    return Long.parseLong(digits);
  }

  /** The rules for one site. It must name no template. */
  public Rules rules(String site) {
    return Rules.newBuilder()
        .addAllUp(patterns("up.streams", up, site))
        .addAllDown(patterns("down.streams", down, site))
        .addAllRegisters(prefixes(site))
        .setBytesPerDay(bytesPerDay)
        .setKeepsCopies(!erasures)
        .setCorrections(corrections)
        .build();
  }

  private static SortedSet<String> patterns(String field, List<String> texts, String site) {
    SortedSet<String> patterns = new TreeSet<>();
    for (String text : texts) {
      if (StatementStreams.includes(text)) {
        throw DefinitionJson.wrong(field, text, "no stream of " + StatementStreams.contentOf(text));
      }
      try {
        patterns.add(new StreamPattern(text.replace(PLACEHOLDER, site)).text());
      } catch (InvalidInputException e) {
        String hint =
            text.replace(PLACEHOLDER, "").contains("{")
                ? ". The only placeholder is " + PLACEHOLDER
                : "";
        throw new InvalidInputException(
            field + ": " + e.getMessage().replace("stream: ", "") + hint, e);
      }
    }
    return patterns;
  }

  private List<String> prefixes(String site) {
    SortedSet<String> all = new TreeSet<>();
    for (String text : registers) {
      String prefix = text.replace(PLACEHOLDER, site);
      if (OPEN_NAME.matcher(text).find()) {
        throw DefinitionJson.wrong(
            "down.registers", text, "a separator after {site}, as in price/{site}/");
      }
      if (CheckpointPolicy.REGISTER.startsWith(prefix)
          || prefix.startsWith(CheckpointPolicy.REGISTER)
          || prefix.contains("*")
          || prefix.chars().anyMatch(Character::isISOControl)
          || prefix.length() > Limits.MAX_NAME_CHARS) {
        throw DefinitionJson.wrong(
            "down.registers",
            text,
            "the beginning of names, such as price/, that covers no register of Parley's own");
      }
      all.add(prefix);
    }
    // A prefix that begins with another one adds nothing. Sorting has put the shorter one first.
    List<String> disjoint = new ArrayList<>();
    for (String prefix : all) {
      if (disjoint.stream().noneMatch(prefix::startsWith)) {
        disjoint.add(prefix);
      }
    }
    return disjoint;
  }

  /** The form that is parsed, with the defaults filled in. */
  public JsonObject json() {
    if (template != null) {
      return DefinitionJson.object().add("template", template).build();
    }
    JsonObjectBuilder sent = DefinitionJson.object().add("streams", DefinitionJson.strings(up));
    if (corrections) {
      sent.add("corrections", true);
    }
    return DefinitionJson.object()
        .add("up", erasures ? sent : sent.add("erasures", false))
        .add(
            "down",
            DefinitionJson.object()
                .add("streams", DefinitionJson.strings(down))
                .add("registers", DefinitionJson.strings(registers)))
        .add("quota", DefinitionJson.object().add("bytesPerDay", bytesPerDay))
        .build();
  }
}
