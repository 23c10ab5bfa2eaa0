package io.parley.cli;

import io.parley.cli.support.Terminal;
import io.parley.released.Observations;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Compares the commands, their arguments and the exit codes of an audit with the released ones.
 * {@code ReleasedCommandsIT} runs the commands that need a node.
 */
@NullMarked
class ReleasedCommandsTest extends AuditFixture {
  private static final Pattern STATED_DEFAULT = Pattern.compile("(?s)\\(default: (.*?)\\)");

  /** A variable, a number or an address, but no word of the sentence around it. */
  private static final Pattern LITERAL =
      Pattern.compile("http\\S+|\\w+_\\w+|[\\w-]+-\\d+|\\b\\d+\\w*");

  private static final Pattern EXIT_CODE = Pattern.compile("(?m)^ +(\\d+) ");

  private final Observations seen = new Observations();

  @Test
  void everyCommandKeepsItsArgumentsDefaultsAndExitCodes() throws Exception {
    Constructor<Main> main = Main.class.getDeclaredConstructor(Terminal.class);
    main.setAccessible(true);
    CommandLine parley = new CommandLine(main.newInstance(Terminal.system()));
    Commands.ALL.forEach(parley::addSubcommand);
    command("parley", parley.getCommandSpec());
    audits();
    seen.assertCover("commands.txt");
  }

  private void command(String name, CommandSpec command) {
    // One line, so that a further required argument changes it.
    seen.add(
        name
            + ": required arguments: "
            + command.args().stream().filter(ArgSpec::required).count());
    for (OptionSpec option : command.options()) {
      for (String flag : option.names()) {
        argument(name + " " + flag, option);
        if (option.negatable()) {
          seen.add(name + " " + flag + ": negatable");
        }
      }
    }
    for (PositionalParamSpec parameter : command.positionalParameters()) {
      argument(name + " parameter " + parameter.index().min(), parameter);
    }
    exitCodesInHelp(name);
    command
        .subcommands()
        .forEach((word, below) -> command(name + " " + word, below.getCommandSpec()));
  }

  private void argument(String name, ArgSpec argument) {
    seen.add(name + ": arity " + argument.arity());
    if (!argument.required()) {
      seen.add(name + ": optional");
    }
    if (argument.isMultiValue()) {
      seen.add(name + ": repeatable");
    }
    if (argument.splitRegex().length() > 0) {
      seen.add(name + ": split at " + argument.splitRegex());
    }
    Object value = argument.defaultValue() != null ? argument.defaultValue() : argument.getValue();
    if (value != null && !argument.required() && !argument.isMultiValue()) {
      seen.add(name + ": default \"" + value + "\"");
    }
    // The model has no value for a default that the command works out when it runs.
    STATED_DEFAULT
        .matcher(String.join(" ", argument.description()))
        .results()
        .flatMap(stated -> LITERAL.matcher(stated.group(1)).results())
        .forEach(literal -> seen.add(name + ": the help's default names " + literal.group()));
  }

  private void exitCodesInHelp(String name) {
    List<String> words = Arrays.asList(name.split(" ", -1));
    String help = Run.of(words.subList(1, words.size()).toArray(), "--help").expect(0).out();
    EXIT_CODE
        .matcher(help.replaceFirst("(?s).*?(Exit codes:|\\z)", ""))
        .results()
        .forEach(code -> seen.add(name + ": the help lists exit code " + code.group(1)));
  }

  private void audits() throws IOException {
    exit("a log that verifies", audit(log.growTo(300, "a").folder));
    exit("a shorter log", audit(copy("shorter").growTo(100, "a").folder));
    SampleLog pruned = copy("pruned").growTo(600, "a").cut(512, 1);
    exit("a pruned link", audit(pruned.folder));
    exit("a rewritten log", audit(copy("rewritten").growTo(700, "b").folder));
    node.authorization = "another login";
    exit("a node that wants a login", audit(node.url(), "--forget", log.name));
  }

  private SampleLog copy(String name) {
    return new SampleLog(folder.resolve(name), 1);
  }

  private void exit(String source, Run run) {
    seen.add("parley audit of " + source + ": exits with " + run.code());
  }
}
