package io.parley.cli.collection;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Table;
import java.net.http.HttpRequest;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists sets and their members, and adds or removes one. */
@Command(
    name = "sets",
    description = "Lists and changes sets, in which an add survives a concurrent removal.",
    subcommands = {
      SetsCommand.ListSome.class,
      SetsCommand.Members.class,
      SetsCommand.Get.class,
      SetsCommand.Add.class,
      SetsCommand.Remove.class
    })
public final class SetsCommand extends CollectionList {
  public SetsCommand() {
    super(Kind.SET);
  }

  @Command(name = "list", description = "Lists the sets that have a member (the default).")
  static final class ListSome extends CollectionList {
    @Parameters(
        arity = "0..1",
        paramLabel = "PREFIX",
        description = "Only names that begin with this.")
    String prefix = "";

    ListSome() {
      super(Kind.SET);
    }

    @Override
    String prefix() {
      return prefix;
    }
  }

  @Command(name = "members", description = "Lists the members of a set.")
  static final class Members extends NodeCommand {
    @Parameters(index = "0", paramLabel = "SET", description = "The set, such as online.")
    String name = "";

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "PREFIX",
        description = "Only members that begin with this.")
    String prefix = "";

    @Override
    protected Exit run() {
      Fields list = api().list(Kind.SET.path(name), "&prefix=" + Api.encode(prefix));
      Table table = new Table("MEMBER", "ADDED", "EXPIRES");
      for (Fields item : list.objects("items")) {
        table.row(item.text("member"), Values.changed(item), Values.expires(lastToExpire(item)));
      }
      print(list, () -> table.flush(terminal()));
      return Exit.OK;
    }

    /** A member stays as long as any of its adds does. */
    private static Fields lastToExpire(Fields member) {
      return Collections.max(
          Values.of(member),
          Comparator.comparing(
              add -> add.has("expires") ? Instant.parse(add.text("expires")) : Instant.MAX));
    }
  }

  static final class Member {
    @Parameters(index = "0", paramLabel = "SET", description = "The set, such as online.")
    String set = "";

    @Parameters(index = "1", paramLabel = "MEMBER", description = "The member, such as ann.")
    String name = "";
  }

  @Command(
      name = "get",
      description = "Shows a member's version and its adds. It fails if the set lacks the member.")
  static final class Get extends NodeCommand {
    @Mixin Member member = new Member();

    @Override
    protected Exit run() {
      Fields found = api().get(Kind.SET.path(member.set, member.name));
      Table table = new Table("STAMP", "ADDED", "EXPIRES");
      Values.of(found)
          .forEach(add -> table.row(add.text("stamp"), Values.changed(add), Values.expires(add)));
      print(
          found,
          () -> {
            terminal().print("Version: " + found.text("version"));
            table.flush(terminal());
          });
      return Exit.OK;
    }
  }

  @Command(name = "add", description = "Adds a member, or renews it.")
  static final class Add extends ElementChange {
    @Mixin Member member = new Member();
    @Mixin WriteOptions options = new WriteOptions();

    @Override
    protected Exit run() {
      requireDecoded("the set or the member", member.set + member.name);
      HttpRequest.Builder request =
          api()
              .request(Kind.SET.path(member.set, member.name))
              .PUT(HttpRequest.BodyPublishers.noBody());
      Fields written = write(request, options);
      if (hadRival(written)) {
        terminal()
            .warn(
                "this add has a rival: someone else has changed the member concurrently. parley sets get shows all its adds");
      }
      return report(written, "Added " + Kind.SET.label(member.set, member.name));
    }
  }

  @Command(
      name = "remove",
      aliases = "delete",
      description = "Removes a member. It is no error if there is none.")
  static final class Remove extends ElementChange {
    @Mixin Member member = new Member();

    @Override
    protected Exit run() {
      return remove(Kind.SET, member.set, member.name);
    }
  }
}
