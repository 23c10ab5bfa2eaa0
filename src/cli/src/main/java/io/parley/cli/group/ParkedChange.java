package io.parley.cli.group;

import io.parley.cli.remote.ConfirmOption;
import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Units;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replays or discards parked entries. */
public abstract class ParkedChange extends ParkedCommand {
  @Parameters(index = "1..*", paramLabel = "ENTRY", description = "As the command parked lists it.")
  List<String> entries = new ArrayList<>();

  @Option(names = "--all", description = "All of its parked entries.")
  boolean all;

  @Command(name = "replay", description = "Delivers parked entries again.")
  public static final class Replay extends ParkedChange {
    @Override
    protected Exit run() {
      Fields result = send("replay", selection());
      print(result, "Requested the replay of " + Units.entries(result.number("count")));
      return Exit.OK;
    }
  }

  @Command(name = "discard", description = "Gives up parked entries. They stay in the log.")
  public static final class Discard extends ParkedChange {
    @Mixin ConfirmOption confirm = new ConfirmOption();

    @Override
    protected Exit run() {
      Fields selection = selection();
      if (all && !confirm.given()) {
        long count = owner().countParked(api().get(path()));
        if (count == 0) {
          // There is nothing to ask about. An empty list is sent in place of "all", so that an
          // entry which is parked just now is not discarded without a question.
          selection = Fields.of("refs", List.of());
        } else {
          ConfirmOption.ask(
              terminal(),
              "This would discard %s of %s for good.".formatted(Units.entries(count), name));
        }
      }
      Fields result = send("discard", selection);
      print(result, "Discarded " + Units.entries(result.number("count")));
      return Exit.OK;
    }
  }

  final Fields selection() {
    if (all != entries.isEmpty()) {
      throw CommandException.usage("give either entries or --all");
    }
    return all ? Fields.of("all", true) : Fields.of("refs", refs());
  }

  /**
   * Turns the entries that the user has named into the API's refs, which name an entry by its
   * version and not by its sequence.
   */
  private List<String> refs() {
    Map<String, String> known = new HashMap<>();
    for (Fields entry : parked().objects("items")) {
      known.put(entry.text("ref"), entry.text("ref"));
      if (entry.has("sequence")) {
        known.put(EntryName.textOf(entry), entry.text("ref"));
      }
    }
    List<String> refs = new ArrayList<>();
    for (String entry : entries) {
      String ref = known.get(entry);
      if (ref == null) {
        throw new CommandException(
            Exit.REFUSED,
            "nothing was changed; \"%s\" is not parked in the %s %s"
                .formatted(entry, owner().kind(), name));
      }
      refs.add(ref);
    }
    return refs;
  }

  final Fields send(String action, Fields selection) {
    // Without an idempotency key, a retry would fail, or also take entries that were parked in
    // between.
    return api().postOnce(path() + "/parked/" + action, selection);
  }
}
