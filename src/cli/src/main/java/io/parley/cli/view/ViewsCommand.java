package io.parley.cli.view;

import io.parley.cli.remote.ConfirmOption;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.StoredDefinitions;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists views, and shows or deletes one. */
@Command(
    name = "views",
    description = "Lists and defines the views that totals and search read.",
    subcommands = {
      ViewsCommand.ListAll.class,
      ViewsCommand.Show.class,
      DefineCommand.class,
      FormulaCommand.class,
      RejectedCommand.class,
      ViewsCommand.Delete.class
    })
public final class ViewsCommand extends ViewList {
  @Command(name = "list", description = "Lists views (the default).")
  static final class ListAll extends ViewList {}

  @Command(name = "show", description = "Shows a view's progress, counts and definition.")
  static final class Show extends OneView {
    @Option(
        names = "--definition",
        description = "Print only the definition, as views define reads it.")
    boolean onlyDefinition;

    @Override
    protected void execute() {
      Fields view = api().get(path());
      Fields definition = view.object("definition");
      print(
          onlyDefinition ? definition : view,
          () -> {
            if (!onlyDefinition) {
              ViewTables.facts(view).print(terminal());
              terminal().print("");
            }
            StoredDefinitions.print(definition, terminal());
            if (!onlyDefinition) {
              printEarlier(view.objects("earlier"));
            }
          });
      view.texts("warnings").forEach(this::warn);
      List<Fields> earlier = view.objects("earlier");
      if (onlyDefinition && !earlier.isEmpty()) {
        note(
            "earlier periods have another definition. To keep it, define this one with --from %s or a later period"
                .formatted(earlier.get(earlier.size() - 1).text("until")));
      }
    }

    /**
     * Prints the earlier definitions, the latest first. Each applies from the {@code until} of the
     * one before it. It ends at its own {@code until}, or sooner if a later change began sooner, so
     * {@code bound} is the least {@code until} so far. A definition that begins at or after that
     * bound applies to no period. The names of periods sort as their times do.
     */
    private void printEarlier(List<Fields> earlier) {
      String bound = null;
      for (int i = earlier.size() - 1; i >= 0; i--) {
        String until = earlier.get(i).text("until");
        bound = bound == null || until.compareTo(bound) < 0 ? until : bound;
        String from = i == 0 ? "" : earlier.get(i - 1).text("until");
        terminal().print("");
        terminal()
            .print(
                from.compareTo(bound) < 0
                    ? "Before %s:".formatted(bound)
                    : "Defined from %s on, but dropped by a later change:".formatted(from));
        StoredDefinitions.print(earlier.get(i).object("definition"), terminal());
      }
    }
  }

  @Command(
      name = "delete",
      aliases = "remove",
      description = "Deletes a view on all nodes. Its entries stay in the log.")
  static final class Delete extends OneView {
    @Option(names = "--dry-run", description = "Delete nothing, and only show what would be lost.")
    boolean dryRun;

    @Mixin ConfirmOption confirm = new ConfirmOption();

    @Override
    protected void execute() {
      Fields preview = api().get(path() + "/deletion");
      if (dryRun) {
        print(preview, "Dry run: nothing was deleted");
        preview.texts("warnings").forEach(this::warn);
      } else {
        confirm.send(terminal(), path(), api()::delete);
        print(preview, "Deleted the view " + name);
      }
    }
  }
}
