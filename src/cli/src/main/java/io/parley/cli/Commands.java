package io.parley.cli;

import io.parley.cli.admin.BackupCommand;
import io.parley.cli.admin.DrainCommand;
import io.parley.cli.admin.EraseCommand;
import io.parley.cli.admin.StatusCommand;
import io.parley.cli.admin.StreamsCommand;
import io.parley.cli.admin.UsersCommand;
import io.parley.cli.checkpoint.CheckpointsCommand;
import io.parley.cli.collection.MapsCommand;
import io.parley.cli.collection.SetsCommand;
import io.parley.cli.correct.CorrectCommand;
import io.parley.cli.counter.CountersCommand;
import io.parley.cli.gossip.GossipCommand;
import io.parley.cli.gossip.PeersCommand;
import io.parley.cli.group.GroupsCommand;
import io.parley.cli.log.AppendCommand;
import io.parley.cli.log.TailCommand;
import io.parley.cli.register.RegistersCommand;
import io.parley.cli.sink.SinksCommand;
import io.parley.cli.site.LinkCommand;
import io.parley.cli.site.SitesCommand;
import io.parley.cli.threshold.ThresholdsCommand;
import io.parley.cli.token.TokensCommand;
import io.parley.cli.transfer.ExportCommand;
import io.parley.cli.transfer.ImportCommand;
import io.parley.cli.view.CloseCommand;
import io.parley.cli.view.PeriodsCommand;
import io.parley.cli.view.SearchCommand;
import io.parley.cli.view.StatementCommand;
import io.parley.cli.view.TotalsCommand;
import io.parley.cli.view.ViewsCommand;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Lists the commands. As {@code subcommands} in the annotation of {@link Main}, they would cost
 * seconds at each start, because picocli would read every option of every command.
 */
final class Commands {
  static final List<Class<?>> ALL =
      List.of(
          StatusCommand.class,
          StreamsCommand.class,
          AppendCommand.class,
          TailCommand.class,
          CorrectCommand.class,
          CountersCommand.class,
          RegistersCommand.class,
          SetsCommand.class,
          MapsCommand.class,
          CheckpointsCommand.class,
          PeersCommand.class,
          GossipCommand.class,
          ViewsCommand.class,
          TotalsCommand.class,
          SearchCommand.class,
          PeriodsCommand.class,
          CloseCommand.class,
          StatementCommand.class,
          ThresholdsCommand.class,
          GroupsCommand.class,
          SinksCommand.class,
          SitesCommand.class,
          LinkCommand.class,
          EraseCommand.class,
          ExportCommand.class,
          ImportCommand.class,
          BackupCommand.class,
          DrainCommand.class,
          UsersCommand.class,
          TokensCommand.class,
          PolicyCommand.class,
          ReceiptCommand.class,
          VerifyCommand.class,
          AuditCommand.class,
          RecomputeCommand.class,
          CommandLine.HelpCommand.class);

  private Commands() {}

  /**
   * Adds the command that the arguments begin with. Help and errors need the list of all commands,
   * in which a summary stands for each one that no argument names.
   */
  static void addTo(CommandLine parley, List<String> arguments) {
    List<String> first = arguments.subList(0, Math.min(1, arguments.size()));
    for (Class<?> type : ALL) {
      if (isNamed(type, first) && !annotation(type).helpCommand()) {
        parley.addSubcommand(type);
        return;
      }
    }
    for (Class<?> type : ALL) {
      parley.addSubcommand(isNamed(type, arguments) ? type : summary(annotation(type)));
    }
  }

  private static boolean isNamed(Class<?> type, List<String> words) {
    Command command = annotation(type);
    return words.contains(command.name())
        || !Collections.disjoint(words, List.of(command.aliases()));
  }

  private static Command annotation(Class<?> type) {
    return Objects.requireNonNull(type.getAnnotation(Command.class));
  }

  private static CommandSpec summary(Command command) {
    CommandSpec summary = CommandSpec.create().name(command.name()).aliases(command.aliases());
    summary
        .usageMessage()
        .header(command.header())
        .description(command.description())
        .hidden(command.hidden());
    return summary;
  }
}
