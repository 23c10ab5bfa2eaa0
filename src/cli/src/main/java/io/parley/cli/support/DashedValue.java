package io.parley.cli.support;

import java.util.Stack;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Reads an option's value, which may begin with a minus sign. Picocli would take {@code -net} for
 * the option {@code -n}.
 */
public final class DashedValue implements IParameterConsumer {
  @Override
  public void consumeParameters(Stack<String> arguments, ArgSpec option, CommandSpec command) {
    String name = ((OptionSpec) option).longestName();
    if (arguments.isEmpty() || command.optionsMap().containsKey(optionIn(arguments.peek()))) {
      throw new ParameterException(command.commandLine(), name + " needs a value");
    }
    if (option.getValue() != null) {
      throw new ParameterException(command.commandLine(), name + " can be given only once");
    }
    option.setValue(arguments.pop());
  }

  /** Only a long option counts, because a value may be named like a short one. */
  private static String optionIn(String argument) {
    return argument.startsWith("--") ? argument.split("=", 2)[0] : "";
  }
}
