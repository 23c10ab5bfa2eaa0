package io.parley.cli.collection;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.remote.ValueBytes;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Table;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpHeaders;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists maps, their entries and their conflicts, and reads, writes or removes an entry. */
@Command(
    name = "maps",
    description = "Lists and changes maps, which keep all values of concurrent writes.",
    subcommands = {
      MapsCommand.ListSome.class,
      MapsCommand.Entries.class,
      MapsCommand.Get.class,
      MapsCommand.Put.class,
      MapsCommand.Remove.class,
      MapsCommand.Conflicts.class
    })
public final class MapsCommand extends CollectionList {
  public MapsCommand() {
    super(Kind.MAP);
  }

  @Command(name = "list", description = "Lists the maps that have an entry (the default).")
  static final class ListSome extends CollectionList {
    @Parameters(
        arity = "0..1",
        paramLabel = "PREFIX",
        description = "Only names that begin with this.")
    String prefix = "";

    ListSome() {
      super(Kind.MAP);
    }

    @Override
    String prefix() {
      return prefix;
    }
  }

  @Command(
      name = "entries",
      description = "Lists the keys of a map, with the beginning of their latest values.")
  static final class Entries extends NodeCommand {
    @Parameters(index = "0", paramLabel = "MAP", description = "The map, such as cart/ada.")
    String name = "";

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "PREFIX",
        description = "Only keys that begin with this.")
    String prefix = "";

    @Override
    protected Exit run() {
      Fields list = api().list(Kind.MAP.path(name), "&prefix=" + Api.encode(prefix));
      Table table = new Table("KEY", "CHANGED", "VALUES", "LATEST");
      for (Fields item : list.objects("items")) {
        table.row(
            item.text("key"),
            Values.changed(item),
            item.text("values"),
            Values.bytes(item).summary());
      }
      print(list, () -> table.flush(terminal()));
      return Exit.OK;
    }
  }

  static final class Key {
    @Parameters(index = "0", paramLabel = "MAP", description = "The map, such as cart/ada.")
    String map = "";

    @Parameters(index = "1", paramLabel = "KEY", description = "The key, such as jam.")
    String name = "";

    String path() {
      return Kind.MAP.path(map, name);
    }
  }

  @Command(
      name = "get",
      description = {
        "Prints the latest value of a key, and warns if there are more.",
        "Text ends with a line break. A binary value goes unchanged into a file or a pipe.%n"
      })
  static final class Get extends NodeCommand {
    @Mixin Key key = new Key();

    @Option(names = "--all", description = "Show the version and all values, as --json does.")
    boolean all;

    @Override
    protected Exit run() {
      if (all || wantsJson()) {
        Fields entry = api().get(key.path() + "/values");
        print(entry, () -> printAll(entry));
      } else {
        api().retrying(this::latest).print(terminal());
      }
      terminal().requireOutput();
      return Exit.OK;
    }

    private ValueBytes latest() {
      ByteArrayOutputStream body = new ByteArrayOutputStream();
      HttpHeaders headers = api().stream(api().request(key.path()), body::writeBytes).headers();
      long values = headers.firstValueAsLong("Parley-Values").orElse(1);
      if (values > 1) {
        terminal()
            .warn("this is the latest of %d concurrent values; --all shows them".formatted(values));
      }
      return new ValueBytes(body.toByteArray());
    }

    private void printAll(Fields entry) {
      Table table = new Table("STAMP", "CHANGED", "EXPIRES", "VALUE");
      for (Fields value : Values.of(entry)) {
        table.row(
            value.text("stamp"),
            Values.changed(value),
            Values.expires(value),
            Values.bytes(value).shown());
      }
      terminal().print("Version: " + entry.text("version"));
      table.flush(terminal());
    }
  }

  @Command(
      name = "put",
      aliases = "set",
      description = "Writes the value of a key. This also resolves its conflict.")
  static final class Put extends ElementChange {
    @Mixin Key key = new Key();
    @Mixin WriteOptions options = new WriteOptions();

    @Parameters(index = "2", paramLabel = "VALUE", description = "It is stored as text/plain.")
    String value = "";

    @Override
    protected Exit run() {
      requireDecoded("the map, the key or the value", key.map + key.name + value);
      Fields written = write(api().request("PUT", key.path(), "text/plain", value), options);
      if (hadRival(written)) {
        terminal()
            .warn("this write has a rival; parley maps get --all shows the values of the key");
      }
      return report(written, "Wrote " + Kind.MAP.label(key.map, key.name));
    }
  }

  @Command(
      name = "remove",
      aliases = "delete",
      description = "Removes a key with all its values. It is no error if there is none.")
  static final class Remove extends ElementChange {
    @Mixin Key key = new Key();

    @Override
    protected Exit run() {
      return remove(Kind.MAP, key.map, key.name);
    }
  }

  @Command(
      name = "conflicts",
      description = "Lists the keys that have several values, with a row for each value.")
  static final class Conflicts extends NodeCommand {
    @Parameters(
        arity = "0..1",
        paramLabel = "PREFIX",
        description = "Only maps whose names begin with this.")
    String prefix = "";

    @Override
    protected Exit run() {
      Fields list = api().list("/conflicts", "&prefix=" + Api.encode(prefix));
      Table table = new Table("MAP", "KEY", "STAMP", "CHANGED", "VALUE");
      for (Fields entry : list.objects("items")) {
        for (Fields value : Values.of(entry)) {
          table.row(
              entry.text("map"),
              entry.text("key"),
              value.text("stamp"),
              Values.changed(value),
              Values.bytes(value).summary());
        }
      }
      print(list, () -> table.flush(terminal()));
      return Exit.OK;
    }
  }
}
