package io.parley.app.view.formula;

import io.parley.postgres.PostgresServer;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Payloads as untidy as exports are, and the same rows in typed columns of PostgreSQL. */
@NullMarked
public final class RandomRows {
  /** The view {@code typed} has the columns, and the functions serve {@link RandomFormulas}. */
  private static final String SCHEMA =
      """
      create function cell(text) returns text immutable return nullif(nullif($1, ''), 'NULL');
      create function decoded(jsonb) returns jsonb immutable return cell($1 #>> '{}')::jsonb;

      -- PostgreSQL rounds a quotient that does not end. One with 400 places is so near to the fraction
      -- that, when both are rounded to 100 places, they are equal.
      create function precise(numeric) returns numeric immutable return round($1, 400);
      create function settled(numeric) returns numeric immutable return round($1, 100);
      create function unless_zero(x numeric) returns numeric immutable language plpgsql
        as 'begin return case when settled(x) <> 0 then x end; end';
      create function remainder(x numeric, y numeric) returns numeric immutable language plpgsql
        as 'begin return x - y * trunc(settled(precise(x) / y)); end';
      create function with_places(x numeric, fewest int) returns numeric immutable language plpgsql
        as 'begin return round(x, greatest(fewest, min_scale(x))); end';
      create function divided(x numeric, y numeric) returns numeric immutable language plpgsql
        as 'begin return with_places(precise(x) / y, scale(x)); end';

      create table payloads (id int, json jsonb);
      create materialized view typed as select id,
        (json ->> 'at')::timestamptz as at,
        cell(json ->> 'n1')::numeric as n1,
        cell(json ->> 'n2')::numeric as n2,
        cell(json ->> 'n3')::numeric as n3,
        cell(json ->> 'whole')::numeric as whole,
        cell(json ->> 'code') as code,
        cell(json ->> 'name') as name,
        cell(json ->> 'flag')::boolean as flag,
        cell(json ->> 'day') as day,
        cell(decoded(json -> 'detail') ->> 'Unit Price')::numeric as "Unit Price",
        nullif(array(select cell(tag) from jsonb_array_elements_text(json -> 'tags') tag), '{}') as tags,
        decoded(json -> 'lines') as lines
      from payloads;
      """;

  /** Berlin's clocks change on the 29th, and a quarter ends two days later. */
  private static final Instant AROUND = Instant.parse("2026-03-30T00:00:00Z");

  private static final List<String> NAMES =
      List.of(
          "a",
          "ab",
          "Ab",
          "B",
          " a b ",
          "a,b,,c",
          "DeleteBucket",
          "50%",
          "a_b",
          "a\\b",
          "it's",
          "😀",
          "～x",
          "a😀b",
          "null",
          "aaa");

  private final Random random;

  private RandomRows(Random random) {
    this.random = random;
  }

  public static List<String> payloads(Random random, int count) {
    return Stream.generate(new RandomRows(random)::payload).limit(count).toList();
  }

  /** Returns a connection to a new database, in which {@link #load} may be called. */
  public static Connection connect(PostgresServer server) throws SQLException {
    Connection connection =
        DriverManager.getConnection(
            server.url(server.createDatabase()), server.user(), server.password());
    try (Statement statement = connection.createStatement()) {
      statement.execute("set jit = off; set time zone 'UTC'; set synchronous_commit = off");
      statement.execute(SCHEMA);
    }
    return connection;
  }

  /** Replaces the rows. PostgreSQL itself reads the columns from the JSON. */
  public static void load(Connection connection, List<String> payloads) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement(
            """
            delete from payloads;
            insert into payloads select id, json::jsonb from unnest(?) with ordinality as given(json, id);
            refresh materialized view typed""")) {
      insert.setArray(1, connection.createArrayOf("text", payloads.toArray()));
      insert.execute();
    }
  }

  private String payload() {
    long seconds = Duration.parse(any("PT2M", "PT3H", "P3D", "P120D")).toSeconds();
    JsonObjectBuilder row =
        Json.createObjectBuilder()
            .add("at", AROUND.plusSeconds(random.nextLong(-seconds, seconds)).toString());
    Stream.of("n1", "n2", "n3").forEach(name -> sometimes(row, name, number()));
    sometimes(row, "whole", Json.createValue(random.nextInt(-3, 6) + any("", "", ".0")));
    sometimes(row, "code", Json.createValue(any("007", "7", "7.0", "10", "9", "a", "B", "true")));
    sometimes(row, "name", Json.createValue(name()));
    sometimes(row, "flag", any(JsonValue.TRUE, JsonValue.FALSE, text("TRUE"), text("false")));
    sometimes(row, "day", Json.createValue(day()));
    sometimes(row, "detail", perhapsAsText(object("Unit Price")));
    JsonArrayBuilder tags = Json.createArrayBuilder();
    JsonArrayBuilder lines = Json.createArrayBuilder();
    for (int i = random.nextInt(4); i > 0; i--) {
      tags.add(random.nextInt(6) == 0 ? blank() : text(name()));
      lines.add(object("qty", "price"));
    }
    sometimes(row, "lines", perhapsAsText(lines.build()));
    return row.add("tags", tags).build().toString();
  }

  private JsonValue object(String... numbers) {
    JsonObjectBuilder object = Json.createObjectBuilder();
    Stream.of(numbers).forEach(name -> sometimes(object, name, number()));
    return object.build();
  }

  private void sometimes(JsonObjectBuilder object, String name, JsonValue value) {
    int choice = random.nextInt(24);
    if (choice > 0) {
      object.add(name, choice < 3 ? blank() : value);
    }
  }

  private JsonValue blank() {
    return any(JsonValue.NULL, text(""), text("NULL"));
  }

  private JsonValue perhapsAsText(JsonValue json) {
    return random.nextBoolean() ? json : text(" " + json);
  }

  private JsonValue number() {
    int bound = any(4, 4, 30, 1000, 1_000_000);
    BigDecimal number = BigDecimal.valueOf(random.nextInt(-bound / 2, bound), random.nextInt(4));
    return switch (random.nextInt(8)) {
      case 0, 1, 2 -> Json.createValue(number);
      case 3 -> text(any(" +1.50 ", ".5", "2.", "007", "1e2", "25E-1", "-0.0", "3"));
      default -> text(number.toPlainString());
    };
  }

  private String name() {
    return NAMES.get(random.nextInt(NAMES.size()));
  }

  private String day() {
    LocalDate day = LocalDate.ofEpochDay(random.nextInt(-3000, 30_000));
    String time = "%02d:%02d".formatted(random.nextInt(24), random.nextInt(60));
    return any(day.toString(), day.toString().replace("-0", "-").replace('-', '/'))
        + any("", " " + time, " " + time + ":59.75Z", " " + time + ":07 -0330", " " + time + "+02");
  }

  private static JsonValue text(String text) {
    return Json.createValue(text);
  }

  @SafeVarargs
  private <T> T any(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
