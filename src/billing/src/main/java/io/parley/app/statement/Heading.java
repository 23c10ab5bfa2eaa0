package io.parley.app.statement;

import io.parley.app.view.ClosedBounds;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;

/**
 * Names a statement, and says by which definition and rules it was computed. It is the whole
 * content of the statement's first entry, the <b>opening</b>, and has no figures, so a customer may
 * see it.
 *
 * <p><b>Rules</b> are numbered versions of the billing algorithm. A new statement names the {@link
 * #CORRECTION_RULES} or the {@link #LENIENT_RULES}. Stored ones may name any, and recompute by
 * those that they name.
 *
 * <p>{@code reading} is on another scale, that of {@link ViewDefinition#rules}. It says how times
 * and values are read from a payload, whereas {@code rules} says which entries count.
 *
 * @param definition without the grace. It knows the period's bounds, whatever the zone's rules say
 *     now
 * @param number from 1 within the period. Those after the first are supplements
 * @param rules the version of the billing rules that gives this statement's figures
 * @param reading the rules by which a verifier must read its entries. They are the view's own,
 *     except in stored statements that name earlier ones with the same results
 */
public record Heading(
    String view, ViewDefinition definition, Period period, int number, int rules, int reading) {
  /** An identity counts once in its stream. */
  public static final int FIRST_RULES = 1;

  /**
   * An id that is reused for another event counts again; see {@link io.parley.app.view.Sighting}.
   */
  public static final int REUSE_RULES = 2;

  /** As the {@link #REUSE_RULES}, with any definition and any {@link #reading}. */
  public static final int LENIENT_RULES = 3;

  /**
   * As the {@link #LENIENT_RULES}, for a period that a correction concerns. Only such a statement
   * lists voided entries and replacements, so a search for those can skip all others.
   */
  public static final int CORRECTION_RULES = 4;

  /** Not billing rules, but what some stored summaries name in their place. */
  private static final int LATEST_IN_RULES = 5;

  /** The member that holds the real {@link #rules} beside the {@link #LATEST_IN_RULES}. */
  private static final String OPENING_RULES = "openingRules";

  /** The member of the definition that holds the {@link #rules}, unless they are the first. */
  public static final String RULES = "rules of a later release";

  /** A member beside the definition, with the {@link #reading}. */
  private static final String READING = "reading";

  /** The member that holds the view's own rules, if they are later than the {@link #reading}. */
  private static final String VIEW_RULES = "viewRules";

  public Heading(String view, ViewDefinition definition, Period period, int number, int rules) {
    this(view, definition, period, number, rules, definition.rules());
  }

  /** The JSON of the opening. */
  public JsonObjectBuilder opening() {
    return Records.object().add("type", Records.OPENING).addAll(json());
  }

  /** The members that name the statement. A line and a seal repeat them for their readers. */
  public JsonObjectBuilder title() {
    return Records.object().add("view", view).add("period", period.name()).add("number", number);
  }

  JsonObjectBuilder json() {
    ClosedBounds.Bounds bounds = definition.bounds(period);
    JsonObjectBuilder signed = Records.object(definition.json());
    JsonObjectBuilder json = title();
    if (definition.rules() != ViewDefinition.STRICT_RULES) {
      json.add(READING, reading);
    }
    if (definition.rules() != reading) {
      json.add(VIEW_RULES, definition.rules());
    }
    return json.add("start", bounds.start())
        .add("end", bounds.end())
        .add(
            "definition",
            rules == FIRST_RULES ? signed : Records.object().add(RULES, rules).addAll(signed));
  }

  /** Reads an opening or a summary, within {@link Records#read}. */
  public static Heading parse(JsonObject json) {
    JsonObject signed = Records.member(json, "definition").asJsonObject();
    long rules = signed.containsKey(RULES) ? Records.number(signed, RULES) : FIRST_RULES;
    if (rules == LATEST_IN_RULES && json.containsKey(OPENING_RULES)) {
      rules = Records.number(json, OPENING_RULES);
    }
    long reading =
        json.containsKey(READING) ? Records.number(json, READING) : ViewDefinition.STRICT_RULES;
    long viewRules = json.containsKey(VIEW_RULES) ? Records.number(json, VIEW_RULES) : reading;
    if (rules < FIRST_RULES
        || rules > CORRECTION_RULES
        || reading < ViewDefinition.STRICT_RULES
        || reading > viewRules
        || viewRules > ViewDefinition.TIME_RULES) {
      throw new IllegalArgumentException("the statement follows the rules of a later release");
    }
    ViewDefinition definition =
        ViewDefinition.parse(
            Records.object(signed).remove(RULES).add("rules", viewRules).build().toString());
    if (definition.period() == null) {
      throw new IllegalArgumentException("the definition of a statement has no period");
    }
    String name = Records.name(json, "period");
    ClosedBounds.Bounds bounds =
        new ClosedBounds.Bounds(Records.name(json, "start"), Records.name(json, "end"));
    return new Heading(
        Records.name(json, "view"),
        definition.withClosed(name, bounds),
        bounds.period(name),
        Math.toIntExact(Records.number(json, "number")),
        (int) rules,
        (int) reading);
  }

  @Override
  public String toString() {
    return "statement %s of %s in view \"%s\"".formatted(number, period.name(), view);
  }
}
