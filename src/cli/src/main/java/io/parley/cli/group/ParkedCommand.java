package io.parley.cli.group;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/**
 * A command about the <b>parked</b> entries of one consumer group or sink: those that were set
 * aside after their delivery had failed. Groups and sinks have the same routes for them.
 */
public abstract class ParkedCommand extends NodeCommand {
  /** The command that this one is below. */
  public interface Owner {
    /** Returns "group" or "sink". The API's path has the plural. */
    String kind();

    /** Reads the number of parked entries from the node's description of one group or sink. */
    long countParked(Fields one);
  }

  @ParentCommand @Nullable Owner owner;

  @Parameters(index = "0", paramLabel = "NAME", description = "The name of the group or sink.")
  String name = "";

  @Command(name = "parked", description = "Lists parked entries, with their errors.")
  public static final class ListAll extends ParkedCommand {
    @Override
    protected Exit run() {
      Fields parked = parked();
      print(parked, () -> GroupTables.parked(parked).flush(terminal()));
      return Exit.OK;
    }
  }

  final Owner owner() {
    return Objects.requireNonNull(owner);
  }

  final String path() {
    return "/" + owner().kind() + "s/" + Api.segment("NAME", name);
  }

  final Fields parked() {
    return api().list(path() + "/parked", "");
  }
}
