package io.parley.app.view.query;

import io.parley.app.view.DefinitionParser;
import io.parley.app.view.Measure;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.formula.Formula;
import io.parley.app.view.formula.TotalNames;
import io.parley.app.view.formula.Type;
import io.parley.crdt.InvalidInputException;
import io.parley.json.DefinitionJson;
import io.parley.json.JsonTree;
import io.parley.json.Pointer;
import io.parley.text.internal.Spelling;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the formulas of one query into a {@link Derivation}, which explains the slots and steps.
 * The formula parser calls back into {@link #resolve} for each name and into {@link #call} for each
 * of {@code total}, {@code previous} and {@code running}, and these add the steps.
 */
public final class DerivationParser implements TotalNames {
  /**
   * What is known of a slot before any row is read.
   *
   * @param reads the slot itself, and all slots that it depends on
   * @param lookback how many windows back it reads, such as 2 for {@code previous(previous(a))}
   * @param ofGroup whether it reads the group's own values or texts outside of {@code total}
   * @param ofAll whether it reads a {@code total}
   */
  private record Slot(Type type, BitSet reads, int lookback, boolean ofGroup, boolean ofAll) {}

  private final ViewDefinition view;
  private final Columns shown;
  private final List<String> by;
  private final boolean hasWindow;
  private final Map<String, String> stored;
  private final List<Slot> slots = new ArrayList<>();
  private final List<Derivation.Step> steps = new ArrayList<>();
  private final Map<String, Integer> columns = new LinkedHashMap<>();

  /** The slots that some step reads. */
  private final BitSet read = new BitSet();

  /** The slots that hold one of the texts by which the query groups. */
  private final BitSet groupTexts = new BitSet();

  /** See {@link Derivation#totalled}. */
  private final BitSet totalled = new BitSet();

  private final Set<Warning> warnings = new LinkedHashSet<>();
  private OptionalInt having = OptionalInt.empty();

  /** The name of the formula that is being parsed. */
  private String current = "";

  /**
   * @param stored the view's formulas by name. Only those that the query names are parsed
   */
  DerivationParser(
      ViewDefinition view,
      Columns shown,
      List<String> by,
      boolean hasWindow,
      Map<String, String> stored) {
    this.view = view;
    this.shown = shown;
    this.by = by;
    this.hasWindow = hasWindow;
    this.stored = stored;
    for (Measure value : view.values()) {
      columns.put(
          value.name(), addInput(value.kind() == Measure.Kind.LATEST ? Type.ANY : Type.NUMBER));
    }
    columns.keySet().removeIf(name -> !shown.has(name));
  }

  /**
   * Parses a formula that a view stores. It can read only the view's values, so that it fits any
   * grouping.
   */
  public static Derivation ofStored(ViewDefinition view, String name, String formula) {
    DerivationParser parser = new DerivationParser(view, Columns.ALL, List.of(), true, Map.of());
    parser.define("formula", name, formula);
    return parser.finish(Label.ALWAYS);
  }

  /** Reads {@code name=formula}, and returns its slot. */
  int derive(String parameter) {
    String[] parts = parameter.split("=", 2);
    if (parts.length < 2) {
      throw DefinitionJson.wrong(
          "derive", parameter, "a name and a formula, as in rate=round(tips / amount, 4)");
    }
    return define("derive", parts[0].strip(), parts[1]);
  }

  private int define(String parameter, String name, String text) {
    DefinitionParser.name(parameter, name);
    if (columns.containsKey(name) || isField(name)) {
      throw DefinitionJson.wrong(
          parameter, name, "a name that no field, value or other formula has");
    }
    // A formula can name a stored one, which is then defined in the middle of this call.
    String outer = current;
    current = name;
    int slot = computed(Formula.parse(parameter + "." + name, text, this));
    current = outer;
    columns.put(name, slot);
    return slot;
  }

  private boolean isField(String name) {
    return view.fieldIndex(name) >= 0 && shown.has(name);
  }

  void having(String condition) {
    current = "having";
    having = OptionalInt.of(computed(Formula.parseCondition(current, condition, this)));
  }

  /** The slot of a value or a formula; null if there is none of this name. */
  @Nullable Integer column(String name) {
    String formula = stored.get(name);
    if (formula != null && !columns.containsKey(name)) {
      // Parse it on its own first, only to throw if it names a value that the view has lost since.
      // In this query, that name could otherwise mean a group's text or another formula.
      ofStored(view, name, formula);
      define("formula", name, formula);
    }
    return columns.get(name);
  }

  List<String> columnNames() {
    return Stream.concat(columns.keySet().stream(), stored.keySet().stream()).distinct().toList();
  }

  @Override
  public Meaning resolve(Pointer written) {
    String name = String.join(".", written.tokens());
    Integer slot = by.contains(name) ? Integer.valueOf(groupText(name)) : column(name);
    if (slot == null) {
      throw new InvalidInputException(
          isField(name) || List.of("key", "stream", "site").contains(name)
              ? "the totals are not grouped by %s. To select entries, use filter".formatted(name)
              : "unknown name %s; %s"
                  .formatted(JsonTree.shown(name), Spelling.hint(name, columnNames())));
    }
    return new Meaning(new Pointer(written.text(), slot, List.of()), slots.get(slot).type());
  }

  private int groupText(String name) {
    steps.add(new Derivation.GroupText(by.indexOf(name)));
    groupTexts.set(slots.size());
    return addInput(Type.ANY);
  }

  @Override
  public Pointer call(WindowFunction function, Formula argument) {
    String name = function.name().toLowerCase(Locale.ROOT);
    int slot = computed(argument);
    if (function == WindowFunction.TOTAL) {
      return new Pointer(name, total(slot), List.of());
    }
    if (!hasWindow) {
      throw new InvalidInputException(name + " needs a window, such as month");
    }
    Slot of = slots.get(slot);
    if (function == WindowFunction.RUNNING) {
      checkRunning(of);
    }
    steps.add(new Derivation.Call(function, slot));
    int result = addSlot(of.type(), List.of(slot), function == WindowFunction.PREVIOUS ? 1 : 0);
    // If the argument reads only totals, take the result from the row of all groups. That row
    // exists in every window with entries, whereas a single group may skip some.
    return new Pointer(name, of.ofAll() && !of.ofGroup() ? total(result) : result, List.of());
  }

  /**
   * Adds a step that copies a slot from the row of all groups, and returns the new slot. That row
   * must then compute the slot and all that it depends on.
   */
  private int total(int slot) {
    Slot of = slots.get(slot);
    if (of.reads().intersects(groupTexts)) {
      throw new InvalidInputException(
          "total takes all groups together, so it cannot read " + String.join(" or ", by));
    }
    totalled.or(of.reads());
    steps.add(new Derivation.Call(WindowFunction.TOTAL, slot));
    int result = addSlot(of.type(), List.of(slot), 0);
    // addSlot has inherited the argument's flags, but a total is the same for every group.
    slots.set(result, new Slot(of.type(), slots.get(result).reads(), of.lookback(), false, true));
    return result;
  }

  private void checkRunning(Slot argument) {
    if (argument.ofAll() && argument.ofGroup() && !by.isEmpty()) {
      warnings.add(
          new Warning(
              "running-skips-windows",
              current
                  + ": running skips the windows in which a group has no entries, and so their total. To include them, write running(total(x)) apart from running(x)"));
    }
    for (int slot : argument.reads().get(0, view.values().size()).stream().toArray()) {
      Measure value = view.values().get(slot);
      if (value.kind() != Measure.Kind.SUM && value.kind() != Measure.Kind.COUNT) {
        warnings.add(
            new Warning(
                "running-not-additive",
                "%s: running adds up each window's %s, which %s. For that, ask for totals without a window"
                    .formatted(
                        current,
                        value.name(),
                        value.kind() == Measure.Kind.UNIQUE
                            ? "counts a value again in each window, so it is not the number of unique values in the range"
                            : "does not give the %s of the range"
                                .formatted(value.kind().label()))));
      }
    }
  }

  private int computed(Formula formula) {
    steps.add(new Derivation.Computed(current, formula));
    return addSlot(formula.type(), formula.paths().stream().map(Pointer::root).toList(), 0);
  }

  private int addInput(Type type) {
    BitSet reads = new BitSet();
    reads.set(slots.size());
    slots.add(new Slot(type, reads, 0, true, false));
    return slots.size() - 1;
  }

  private int addSlot(Type type, List<Integer> operands, int windowsBack) {
    BitSet reads = new BitSet();
    reads.set(slots.size());
    int lookback = 0;
    for (int operand : operands) {
      read.set(operand);
      reads.or(slots.get(operand).reads());
      lookback = Math.max(lookback, slots.get(operand).lookback());
    }
    slots.add(
        new Slot(
            type,
            reads,
            lookback + windowsBack,
            operands.stream().map(slots::get).anyMatch(Slot::ofGroup),
            operands.stream().map(slots::get).anyMatch(Slot::ofAll)));
    return slots.size() - 1;
  }

  Derivation finish(long from) {
    int first = view.values().size();
    return new Derivation(
        first,
        List.copyOf(steps),
        having,
        read.get(0, first).stream().boxed().toList(),
        Set.copyOf(totalled.stream().boxed().toList()),
        slots.stream().mapToInt(Slot::lookback).max().orElse(0),
        from,
        List.copyOf(warnings));
  }
}
