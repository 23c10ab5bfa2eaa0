package io.parley.app.view.http;

import io.parley.api.problem.Confirmation;
import io.parley.api.problem.RequestException;
import io.parley.app.view.ClosedBounds;
import io.parley.app.view.DroppedVersion;
import io.parley.app.view.Formulas;
import io.parley.app.view.Measure;
import io.parley.app.view.TimeRules;
import io.parley.app.view.Versions;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.formula.Formula;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.DroppedVersions;
import io.parley.app.view.service.View;
import io.parley.app.view.service.Views;
import io.parley.json.DefinitionJson;
import io.parley.json.Pointer;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.DefinitionService;
import io.parley.node.token.LinkedViews;
import io.parley.node.writer.Write;
import io.parley.replica.internal.kind.Definition;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One request that puts a view's definition. It may block while it finds the view's statements.
 *
 * <p>A view's <b>rules</b> are a version number for the way in which it reads entries: {@linkplain
 * ViewDefinition#STRICT_RULES strict} (1), {@linkplain ViewDefinition#LENIENT_RULES lenient} (2),
 * {@linkplain ViewDefinition#CANONICAL_RULES canonical} (3) or the {@linkplain
 * ViewDefinition#TIME_RULES time rules} (4). A request need not name them, so this class chooses. A
 * view's <b>versions</b> are its definitions for successive ranges of periods, as after a change of
 * prices.
 *
 * <p>A new view gets the canonical rules, or the time rules if they can affect its formulas. A
 * definition that only repeats the view's changes nothing, so a script that puts it again changes
 * no figure, and stops no sink. A changed view gets the canonical rules only if it names them,
 * because they can rename the keys that links and thresholds refer to. A view with the canonical
 * rules moves to the time rules if they can affect its new formulas, but could not affect its old
 * ones.
 */
final class Redefinition {
  private final Views views;
  private final BilledPeriods statements;
  private final String name;
  private final String json;
  private final @Nullable String from;

  /** The view with this name when the request began, even one that this release cannot read. */
  private final Optional<View> stored;

  /** The definition of {@link #stored} if it is readable, without what statements have fixed. */
  private final Optional<ViewDefinition> present;

  /**
   * @param from the first period that changes; null for all
   */
  Redefinition(
      Views views, BilledPeriods statements, String name, String json, @Nullable String from) {
    if (!ViewDefinition.parse(json).earlier().isEmpty()) {
      throw RequestException.invalid("versions: got it in a definition, want the parameter from");
    }
    this.views = views;
    this.statements = statements;
    this.name = name;
    this.json = json;
    this.from = from;
    this.stored = views.find(name);
    this.present =
        stored.filter(View::isServed).map(one -> one.definition().with(ClosedBounds.NONE));
  }

  /**
   * The definition that the request would store. This chooses its rules, and adds the earlier
   * versions if it applies from a period on.
   */
  ViewDefinition next() {
    Optional<ViewDefinition> billed = statements.billedDefinition(name);
    // Build on the present definition only if it continues the one that the statements have. After
    // a concurrent change or a deletion it may not, and the statements' definition is then the
    // base.
    ViewDefinition before =
        present
            .filter(one -> billed.stream().allMatch(one::continues))
            .or(
                () ->
                    billed.map(
                        one ->
                            DroppedVersion.withFirstPeriods(one, DroppedVersions.of(views, name))))
            .orElse(null);
    if (before == null) {
      if (from != null) {
        throw DefinitionService.unknown(Views.KIND, name);
      }
      return withNeededRules();
    }
    // Parse by the view's own rules first, so that an unchanged text has an unchanged meaning.
    // Rules that can rename keys are never chosen silently, so the request must name them.
    ViewDefinition next = ViewDefinition.parse(json, before.rules());
    if (next.rules() > before.rules()
        && next.formulas().needCanonicalRules()
        && DefinitionJson.parse(json).get("rules") == null) {
      throw RequestException.invalid(
          "rules: this view has rules %s, which know no time zones or seconds in formulas. Add \"rules\":4, under which a key such as 42.0 becomes 42"
              .formatted(before.rules()));
    }
    if (!before.hasMeaningOf(next)) {
      // The definition changes, so its rules are chosen anew, starting from those of base.
      // Without from, it also applies to the closed periods, and must fit their statements. So
      // it starts from the statements' rules, which may be earlier than the view's.
      ViewDefinition base = from == null ? billed.orElse(before) : before;
      // Canonical rules may become the time rules if those would change nothing for the old
      // formulas. Strict rules become lenient, and all others stay.
      next =
          base.rules() == ViewDefinition.CANONICAL_RULES && !TimeRules.affect(base)
              ? withNeededRules()
              : ViewDefinition.parse(json, Math.max(base.rules(), ViewDefinition.LENIENT_RULES));
    } else if (from != null || billed.isPresent() || !before.earlier().isEmpty()) {
      // The request means the same as the view, but may list the fields and values in another
      // order. Statements and earlier versions depend on that order. So the old definition
      // stays, and takes only the request's grace, which hasMeaningOf ignores.
      next = before.withGrace(next.grace());
    }
    if (from == null) {
      return next;
    }
    ViewDefinition changed = Versions.changed(before, next, from);
    // If the change adds a version, the periods to which that applies must still be open.
    if (changed.earlier().size() > before.earlier().size()) {
      statements.requireOpenFrom(name, from);
    }
    return changed;
  }

  /** Parses the request by the canonical rules, or by the time rules if those matter to it. */
  private ViewDefinition withNeededRules() {
    ViewDefinition canonical = ViewDefinition.parse(json, ViewDefinition.CANONICAL_RULES);
    return TimeRules.affect(canonical)
        ? ViewDefinition.parse(json, ViewDefinition.TIME_RULES)
        : canonical;
  }

  /** Whether a view has this name, even one that this release cannot read. */
  boolean exists() {
    return stored.isPresent();
  }

  /** A sentence for each version of the view that the {@link #next} definition would drop. */
  List<String> dropped(ViewDefinition next) {
    return present.stream()
        .flatMap(before -> DroppedVersion.between(before, next, 0).stream())
        .flatMap(one -> one.warning(next).stream())
        .toList();
  }

  /** How a dry run shows a loss. */
  static Warning warningOf(String loss) {
    return new Warning("confirmation-required", loss);
  }

  /** The harm that the {@link #next} definition does, in sentences. It needs a confirmation. */
  private List<String> losses(ViewDefinition next) {
    List<String> losses = new ArrayList<>();
    dropped(next).forEach(one -> losses.add("T" + one.substring(1) + "."));
    if (!losses.isEmpty()) {
      losses.add("To keep what those periods bill, change the view from a later period on.");
    }
    losses.addAll(otherLosses(next));
    return losses;
  }

  /** The losses other than {@link #dropped}, which a dry run lists separately. */
  List<String> otherLosses(ViewDefinition next) {
    List<String> losses = new ArrayList<>();
    ViewDefinition before = present.orElse(null);
    List<String> known = before == null ? List.of() : views.hardLimitsOn(before);
    views.hardLimitsOn(next).stream()
        .filter(policy -> !known.contains(policy))
        .map("The hard limit of \"%s\" can delete entries before this view bills them."::formatted)
        .forEach(losses::add);
    if (before != null && before.period() != null && next.period() == null) {
      losses.addAll(new ViewDeletion(views, statements, name).unbilledLosses());
    }
    List<String> shown = before == null ? inherited(next) : newlyShown(before, next);
    if (!shown.isEmpty()) {
      losses.add(
          "Customer links to this view would also show %s. Keep what customers must not see in a view without links."
              .formatted(String.join(" and ", shown)));
    }
    return losses;
  }

  /** What the links of a deleted view would newly show, because they name only the view. */
  private List<String> inherited(ViewDefinition next) {
    // The record is missing if release 1.2.0 has deleted the view, or a node that knew of no link.
    return views
        .linkedBeforeDeletion(name)
        .or(() -> statements.billedDefinition(name))
        .map(deleted -> newlyShown(deleted, next))
        .orElse(
            LinkedViews.isNamed(views.definitions(), name)
                ? List.of("the entries of another view than the one that they were issued for")
                : List.of());
  }

  /**
   * A value that is computed anew from the same members, as with a new price, shows nothing more.
   * After a deletion it does, because the name may now serve another purpose.
   */
  private List<String> newlyShown(ViewDefinition before, ViewDefinition next) {
    List<String> shown = new ArrayList<>();
    BiPredicate<@Nullable Pointer, @Nullable Pointer> moves =
        (was, now) -> !before.formulas().sourceOf(was).equals(next.formulas().sourceOf(now));
    for (Measure value : next.values()) {
      Measure old =
          before.values().stream()
              .filter(one -> one.name().equals(value.name()))
              .findAny()
              .orElse(null);
      if ((old == null
              || old.kind() != value.kind()
              || (present.isEmpty() && moves.test(old.path(), value.path()))
              || !before
                  .formulas()
                  .inputsOf(old.path())
                  .containsAll(next.formulas().inputsOf(value.path())))
          && isLinked(value.name())) {
        shown.add("the value " + value.name());
      }
    }
    for (ViewDefinition.Field field : next.fields()) {
      int index = before.fieldIndex(field.name());
      Pointer path = index < 0 ? null : before.fields().get(index).path();
      if (moves.test(path, field.path()) && isLinked(field.name())) {
        shown.add("the field " + field.name());
      }
    }
    if (moves.test(before.key(), next.key()) && LinkedViews.contains(views.definitions(), name)) {
      shown.add("the entries that the new key selects");
    }
    if (!before.streams().containsAll(next.streams())
        && LinkedViews.contains(views.definitions(), name)) {
      shown.add("the entries of other streams");
    }
    if (!conditions(next).containsAll(conditions(before))
        && LinkedViews.contains(views.definitions(), name)) {
      shown.add("entries that the view has skipped so far");
    }
    return shown;
  }

  /** The tests that an entry must pass, in a form that can be compared. */
  private static List<Object> conditions(ViewDefinition view) {
    Formulas formulas = view.formulas();
    List<Object> all = new ArrayList<>();
    view.where().forEach(one -> all.add(List.of(formulas.sourceOf(one.path()), one.anyOf())));
    Formula filter = formulas.filter();
    if (filter != null) {
      all.add(List.of(filter.text(), filter.paths().stream().map(formulas::sourceOf).toList()));
    }
    return all;
  }

  private boolean isLinked(String column) {
    return LinkedViews.shows(views.definitions(), name, column);
  }

  /** The write that stores the definition. */
  Write<DefinitionService.Stored> write(Confirmation confirmation) {
    ViewDefinition next = next();
    statements.requireDefinable(name, next);
    Write<DefinitionService.Stored> write =
        confirmation.guard(views.defining(name, next), () -> losses(next));
    return from == null ? write : unlessOvertaken(next, write);
  }

  /**
   * Makes the write fail if the stored definition has changed since it was read. A change from a
   * period on copies the earlier versions from what was read. It would silently drop a change that
   * has arrived since, and no conflict would be recorded, because the two writes are not
   * concurrent.
   */
  private Write<DefinitionService.Stored> unlessOvertaken(
      ViewDefinition next, Write<DefinitionService.Stored> write) {
    Optional<String> read = stored.map(view -> view.stored().json());
    return new Write<>(
        batch -> {
          Optional<String> now =
              DefinitionService.present(batch, Views.KIND, name).map(Definition::json);
          if (!now.equals(read) && !now.equals(Optional.of(next.stored()))) {
            throw new ReplicationException(
                "view \"%s\": it has changed; try again".formatted(name));
          }
          return write.operation().stage(batch);
        },
        write.bytes());
  }

  /** Leaves a view alone that exists now, or when the writer comes to it. */
  Write<DefinitionService.Stored> writeIfAbsent(Confirmation confirmation) {
    if (stored.isPresent()) {
      DefinitionService.Stored unchanged =
          new DefinitionService.Stored(stored.get().stored(), false);
      return new Write<>(batch -> unchanged, 0);
    }
    Write<DefinitionService.Stored> write = write(confirmation);
    return new Write<>(
        batch ->
            DefinitionService.present(batch, Views.KIND, name)
                .map(one -> new DefinitionService.Stored(one, false))
                .orElseGet(() -> write.operation().stage(batch)),
        write.bytes());
  }
}
