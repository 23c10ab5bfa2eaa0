package io.parley.cli.view;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import java.util.List;

/** The state of views as people read it. */
final class ViewTables {
  private ViewTables() {}

  static Table list(Fields views) {
    Table table =
        new Table(
            "VIEW",
            "STREAMS",
            "STATE",
            ">LAG",
            ">ENTRIES",
            ">REJECTED",
            ">CONFLICTS",
            ">SIZE",
            "PROBLEM");
    for (Fields view : views.objects("items")) {
      table.row(
          view.text("name"),
          String.join(",", view.object("definition").texts("streams")),
          state(view),
          Units.number(view.number("lag")),
          Units.number(view.number("entries")),
          Units.number(view.number("rejected")),
          Units.number(view.number("conflicts")),
          view.has("bytes") ? Units.bytes(view.number("bytes")) : "",
          view.text("problem"));
    }
    return table;
  }

  static Table facts(Fields view) {
    Table facts = new Table();
    facts.row("view", view.text("name"));
    facts.row("defined", Units.time(view.text("defined")));
    facts.row("state", state(view));
    if (view.number("rules") == 1) {
      facts.row("rules", "1 (it does not understand JSON in strings, * in paths, or NULL)");
    }
    facts.rowIfAny("problem", view.text("problem"));
    for (String count : List.of("lag", "entries", "duplicates", "conflicts", "rejected")) {
      facts.row(count, Units.number(view.number(count)));
    }
    if (view.number("voided") > 0) {
      facts.row("voided", Units.number(view.number("voided")));
    }
    if (view.has("bytes")) {
      facts.row("size", Units.bytes(view.number("bytes")));
    }
    for (Fields one : view.objects("formulas")) {
      facts.row(
          "formula",
          one.text("name")
              + "="
              + one.text("formula")
              + (one.has("problem") ? " (" + one.text("problem") + ")" : ""));
    }
    return facts;
  }

  private static String state(Fields view) {
    String state = view.text("state");
    if (state.equals("ready") && view.has("rebuilding")) {
      return "ready, rebuilding " + percent(view, "rebuilding");
    }
    return state.equals("filling") ? "filling, " + percent(view, "progress") : state;
  }

  /** Rounded down, so that 100% means all. */
  static String percent(Fields view, String share) {
    return (view.has(share)
            ? view.json().get(share).getAsBigDecimal().movePointRight(2).intValue()
            : 0)
        + "%";
  }
}
