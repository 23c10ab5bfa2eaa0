package io.parley.cli.gossip;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ConfirmOption;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists, registers and removes the peers of one node. */
@Command(
    name = "peers",
    description = "Lists, adds and removes the peers of a node. Each node has its own list.",
    subcommands = {PeersCommand.PeerList.class, PeersCommand.Add.class, PeersCommand.Remove.class})
public final class PeersCommand extends NodeCommand {
  @Override
  protected Exit run() {
    return runAs(new PeerList());
  }

  @Command(
      name = "list",
      description = "Lists peers, and how many writes each is behind or ahead (the default).")
  static final class PeerList extends NodeCommand {
    @Override
    protected Exit run() {
      Fields peers = api().list("/peers", "");
      Table table = new Table("NODE", "STATE", ">BEHIND", ">AHEAD", "HEARD", "ADDRESS");
      for (Fields peer : peers.objects("items")) {
        table.row(
            peer.text("node"),
            state(peer),
            peer.flag("lagKnown") ? peer.text("behind") : "",
            peer.flag("lagKnown") ? peer.text("ahead") : "",
            Units.time(peer.object("lastHeard").text("time")),
            peer.text("address"));
      }
      print(peers, () -> table.print(terminal()));
      return Exit.OK;
    }

    private static String state(Fields peer) {
      return peer.text("state")
          + (peer.objects("forks").isEmpty() ? "" : ", forked")
          + (peer.flag("paused") ? ", paused" : "")
          + (peer.flag("duplicate") ? ", duplicate id" : "")
          + (peer.object("clock").flag("agrees") ? "" : ", wrong clock");
    }
  }

  @Command(
      name = "add",
      description = "Registers a peer at this node. A removed one must be drained or empty.")
  static final class Add extends NodeCommand {
    @Parameters(paramLabel = "NODE", description = "Its id. Some writes fail until it has joined.")
    String node = "";

    @Override
    protected Exit run() {
      Fields peer = api().change("PUT", "/peers/" + Api.segment("NODE", node), Fields.of());
      print(peer, "Registered the peer " + node + " at this node");
      return Exit.OK;
    }
  }

  @Command(name = "remove", description = "Stops waiting for a peer, and refuses its messages.")
  static final class Remove extends NodeCommand {
    @Parameters(paramLabel = "NODE", description = "The peer's id. Drain and stop it first.")
    String node = "";

    @Mixin ConfirmOption confirm = new ConfirmOption();

    @Override
    protected Exit run() {
      Fields peer = confirm.send(terminal(), "/peers/" + Api.segment("NODE", node), api()::delete);
      print(peer, "Removed the peer " + node + " at this node. Repeat this at each other node");
      return Exit.OK;
    }
  }
}
