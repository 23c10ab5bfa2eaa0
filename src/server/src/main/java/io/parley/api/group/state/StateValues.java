package io.parley.api.group.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Rights;
import io.parley.api.csv.CsvWriter;
import io.parley.api.group.GroupRights;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.JsonString;
import io.parley.api.text.Quoted;
import io.parley.group.Group;
import io.parley.node.error.ReplicationException;
import io.parley.node.error.UnknownNameException;
import io.parley.node.group.GroupService;
import io.parley.node.group.PartitionStateReader;
import io.parley.replica.GroupCell;
import io.parley.replica.StateRef;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The keys and values of one state, from the latest checkpoint of each partition. */
final class StateValues {
  private record Item(int partition, int format, String key, String value) {}

  private interface Listener {
    void accept(Item item) throws IOException;
  }

  private final GroupService groups;
  private final PartitionStateReader reader;
  private final String user;
  private final Group groupAtStart;
  private final String name;
  private final StateCodec codec;

  /** Fails unless the caller may read the group, and a partition has the state. */
  StateValues(
      GroupService groups,
      PartitionStateReader reader,
      String user,
      Rights rights,
      String group,
      String name,
      StateCodec codec) {
    this.groups = groups;
    this.reader = reader;
    this.user = user;
    this.groupAtStart = GroupRights.readable(groups, rights, group);
    this.name = GroupCell.requireName("state", name);
    this.codec = codec;
    SortedSet<String> known = new TreeSet<>();
    for (int i = 0; i < groupAtStart.definition().partitions(); i++) {
      groupAtStart.partition(i).latest().states().forEach(state -> known.add(state.name()));
    }
    if (!known.contains(name)) {
      throw new UnknownNameException(
          "state: got \"%s\", want one that is in a checkpoint: %s".formatted(name, known));
    }
  }

  void writeCsv(CsvWriter csv) throws IOException {
    csv.header(List.of("key", "value", "partition", "format"));
    forEach(
        item -> {
          csv.text(item.key());
          switch (codec) {
            case LONGS -> csv.number(item.value());
            case JSON -> jsonCell(csv, item.value());
            case TEXT, BYTES -> csv.text(item.value());
          }
          csv.number(Integer.toString(item.partition()));
          csv.number(Integer.toString(item.format()));
          csv.endRow();
        });
  }

  /** Of valid JSON, only a number begins with a digit or a minus sign. */
  private static void jsonCell(CsvWriter csv, String json) throws IOException {
    if (json.charAt(0) == '-' || Character.isDigit(json.charAt(0))) {
      csv.number(json);
    } else {
      csv.text(json);
    }
  }

  void writeJson(OutputStream out) throws IOException {
    out.write("{\"items\":[".getBytes(UTF_8));
    boolean[] any = {false};
    forEach(
        item -> {
          out.write(((any[0] ? "," : "") + "{\"key\":").getBytes(UTF_8));
          any[0] = true;
          out.write(JsonString.of(item.key()));
          out.write(",\"value\":".getBytes(UTF_8));
          out.write(
              codec == StateCodec.JSON
                  ? item.value().getBytes(UTF_8)
                  : JsonString.of(item.value()));
          out.write(
              (",\"partition\":" + item.partition() + ",\"format\":" + item.format() + "}")
                  .getBytes(UTF_8));
        });
    out.write("]}".getBytes(UTF_8));
  }

  private void forEach(Listener listener) throws IOException {
    for (int partition = 0; partition < groupAtStart.definition().partitions(); partition++) {
      // Read the group again for each partition: during a long download, newer checkpoints may
      // replace those of its start, whose states are then deleted. Another epoch means that the
      // group was rewound or replaced, so its states would not fit those already sent.
      Group group = groups.get(groupAtStart.name());
      if (!group.epoch().equals(groupAtStart.epoch())) {
        throw new ReplicationException("The group was rewound or replaced meanwhile; retry");
      }
      for (StateRef state : group.partition(partition).latest().states()) {
        if (state.name().equals(name)) {
          read(group, partition, state.format(), listener);
        }
      }
    }
  }

  private void read(Group group, int partition, int format, Listener listener) throws IOException {
    StateRecords records =
        new StateRecords(
            "state \"%s\" of partition %d".formatted(name, partition),
            (key, value) -> listener.accept(new Item(partition, format, key, decode(key, value))));
    try (PartitionStateReader.OpenStates state =
        reader.open(user, group, partition, name, Optional.empty())) {
      state.copy(records);
    }
    records.finish();
  }

  private String decode(String key, byte[] value) {
    return codec
        .decode(value)
        .orElseThrow(
            () ->
                RequestException.invalid(
                    "codec: got %s, which cannot read the value of key %s; want the state's: json, longs, text or bytes"
                        .formatted(Json.label(codec), Quoted.of(key))));
  }
}
