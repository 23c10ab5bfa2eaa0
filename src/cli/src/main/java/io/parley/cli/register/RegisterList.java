package io.parley.cli.register;

import com.google.gson.JsonArray;
import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Prints the registers whose names have a prefix, with their values. */
abstract class RegisterList extends NodeCommand {
  /** Below this name, {@code parley append} remembers how far it has read each file. */
  private static final String OWN = "append";

  String prefix() {
    return "";
  }

  @Override
  protected final Exit run() {
    JsonArray items = new JsonArray();
    Table table = new Table("NAME", "CHANGED", "VALUE");
    for (Fields item : listed()) {
      String name = item.text("name");
      read(name)
          .ifPresent(
              value -> {
                if (wantsJson()) {
                  items.add(value.addedTo(item).json());
                } else {
                  table.row(name, Units.time(item.text("timestamp")), value.summary());
                }
              });
    }
    print(Fields.of("items", items), () -> table.flush(terminal()));
    return Exit.OK;
  }

  private List<Fields> listed() {
    return api().list("/registers", "&prefix=" + Api.encode(prefix())).objects("items").stream()
        .filter(item -> prefix().startsWith(OWN) || !item.text("name").startsWith(OWN + "/"))
        .sorted(Comparator.comparing(item -> item.text("name")))
        .toList();
  }

  /** Empty if the register was deleted or has expired since it was listed. */
  private Optional<RegisterValue> read(String name) {
    try {
      return Optional.of(RegisterValue.read(api(), name));
    } catch (ApiException e) {
      if (e.is("unknown-name")) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
