package io.parley.statement;

import io.parley.view.EventTime;
import io.parley.view.Period;
import io.parley.view.ViewDefinition;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.OffsetDateTime;

/**
 * What a statement is about. Its opening holds only this, so a customer may see it.
 *
 * @param definition without the grace
 * @param number from 1 within the period. Those after the first are supplements
 */
public record Heading(String view, ViewDefinition definition, Period period, int number) {
  /** The JSON of the opening. */
  public JsonObjectBuilder opening() {
    return Records.object().add("type", Records.OPENING).addAll(json());
  }

  /** The members that name the statement. A line and a seal repeat them for their readers. */
  public JsonObjectBuilder title() {
    return Records.object().add("view", view).add("period", period.name()).add("number", number);
  }

  JsonObjectBuilder json() {
    return title()
        .add("start", EventTime.format(period.start(), definition.zone()))
        .add("end", EventTime.format(period.end(), definition.zone()))
        .add("definition", definition.json());
  }

  /** Reads an opening or a summary, within {@link Records#read}. */
  public static Heading parse(JsonObject json) {
    return new Heading(
        Records.name(json, "view"),
        ViewDefinition.parse(Records.member(json, "definition").toString()),
        new Period(Records.name(json, "period"), time(json, "start"), time(json, "end")),
        Math.toIntExact(Records.number(json, "number")));
  }

  private static long time(JsonObject json, String name) {
    return EventTime.micros(OffsetDateTime.parse(Records.name(json, name)).toInstant());
  }

  @Override
  public String toString() {
    return "statement %s of %s in view \"%s\"".formatted(number, period.name(), view);
  }
}
