package io.parley.cli.log;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that say how a line becomes an entry's payload, key and id. */
final class EntryOptions {
  @Option(names = "--text", description = "The lines are plain text, not JSON.")
  boolean text;

  @Option(names = "--key", paramLabel = "KEY", description = "Give every entry this key.")
  @Nullable String key;

  @Option(
      names = "--key-field",
      paramLabel = "FIELD",
      description =
          "Take each entry's key from this JSON field or CSV column, such as customer or customer.id.")
  @Nullable String keyField;

  @Option(
      names = "--missing-key",
      paramLabel = "KEY",
      description = "With --key-field: the key of entries that have none, such as system.")
  @Nullable String missingKey;

  @Option(
      names = "--id-field",
      paramLabel = "FIELD",
      description =
          "Take each entry's id from this field or column, so that a repeat in another file counts once. Name several, as in receipt,line, if only they together are unique.")
  @Nullable String idField;

  @Option(
      names = "--elements",
      description = "The input is a JSON array, in any layout: append each of its elements.")
  boolean elements;

  @Option(
      names = "--cloudevents",
      description =
          "The input has CloudEvents, on a line each or in an array. Their source and id identify them.")
  boolean cloudEvents;

  @Option(
      names = "--records",
      paramLabel = "FIELD",
      description =
          "The input is a JSON object: append each element of the array in this field, such as Records or data.items. 'projects/*' names all arrays in the object projects.")
  @Nullable String records;

  @Option(
      names = "--lines",
      paramLabel = "FIELD",
      description =
          "Append each element of this array of a JSON record, such as an order's items, with the record's other members.")
  @Nullable String lines;

  @Option(
      names = "--row-ids",
      description =
          "Give each row an id from its content, or from --id-field, and number equal ones within the file. Exports may then overlap, and have equal rows.")
  boolean rowIds;

  @Option(
      names = "--plain-keys",
      description = "With --key-field: write a key such as 501.0 as 501.")
  boolean plainKeys;
}
