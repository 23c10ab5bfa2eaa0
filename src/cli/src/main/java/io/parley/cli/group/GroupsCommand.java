package io.parley.cli.group;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.Exit;
import picocli.CommandLine.Command;

/** Lists consumer groups, and shows one. */
@Command(
    name = "groups",
    description = "Lists, saves and loads consumer groups, and handles their parked entries.",
    subcommands = {
      GroupsCommand.ListAll.class,
      GroupsCommand.Show.class,
      ParkedCommand.ListAll.class,
      ParkedChange.Replay.class,
      ParkedChange.Discard.class,
      SavepointCommand.Save.class,
      SavepointCommand.Load.class
    })
public final class GroupsCommand extends GroupList implements ParkedCommand.Owner {
  @Override
  public String kind() {
    return "group";
  }

  @Override
  public long countParked(Fields group) {
    return group.object("statistics").number("parked");
  }

  @Command(
      name = "list",
      description = "Lists groups (the default). A + marks a lag that is not exact.")
  static final class ListAll extends GroupList {}

  @Command(name = "show", description = "Shows a group's settings, members and partitions.")
  static final class Show extends OneGroup {
    @Override
    protected Exit run() {
      Fields group = api().get(path());
      print(
          group,
          () -> {
            GroupTables.facts(group).print(terminal());
            terminal().print("");
            GroupTables.partitions(group).print(terminal());
          });
      return Exit.OK;
    }
  }
}
