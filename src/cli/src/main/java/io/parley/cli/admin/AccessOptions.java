package io.parley.cli.admin;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The roles and rights of a user or token. */
public final class AccessOptions {
  static final String ROLE_PREFIX = "parley-";

  @Option(
      names = {"--role", "--roles"},
      split = ",",
      paramLabel = "ROLE",
      description = "monitor, auditor, reader, writer, corrector or admin.")
  List<String> roles = new ArrayList<>();

  @Option(
      names = "--read-streams",
      split = ",",
      paramLabel = "PATTERN",
      description = "Streams that the caller may read; '**' is all.")
  List<String> readStreams = new ArrayList<>();

  @Option(
      names = "--append-streams",
      split = ",",
      paramLabel = "PATTERN",
      description = "Streams that the caller may append to.")
  List<String> appendStreams = new ArrayList<>();

  @Option(
      names = "--read-names",
      split = ",",
      paramLabel = "PREFIX",
      description =
          "Counters, maxima, registers, sets and maps that the caller may read; '*' is all.")
  List<String> readNames = new ArrayList<>();

  @Option(
      names = "--write-names",
      split = ",",
      paramLabel = "PREFIX",
      description = "Those that the caller may write.")
  List<String> writeNames = new ArrayList<>();

  /** The fields of a user that the options name. */
  public Fields change() {
    Fields change =
        roles.isEmpty()
            ? Fields.of()
            : Fields.of(
                "roles",
                roles.stream()
                    .map(String::strip)
                    .map(role -> role.startsWith(ROLE_PREFIX) ? role : ROLE_PREFIX + role)
                    .toList());
    List<String> rights =
        Stream.of(readStreams, appendStreams, readNames, writeNames).flatMap(List::stream).toList();
    // An unset shell variable would become the empty prefix, which allows every name.
    if (rights.contains("")) {
      throw CommandException.usage(
          "got an empty pattern or prefix; omit the option to allow nothing");
    }
    if (!rights.isEmpty()) {
      change
          .json()
          .add(
              "rights",
              Fields.of(
                      "readStreams",
                      readStreams,
                      "appendStreams",
                      appendStreams,
                      "readNames",
                      readNames,
                      "writeNames",
                      writeNames)
                  .json());
    }
    return change;
  }
}
