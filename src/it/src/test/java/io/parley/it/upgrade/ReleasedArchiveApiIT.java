package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;

import io.parley.archive.format.Layout;
import io.parley.crdt.Origin;
import io.parley.it.ClusterOperationSuite;
import io.parley.it.Tier;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.ArchivedStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * As {@link ReleasedApiIT}, for archived and expired entries. It needs a node of its own, because
 * any other entry would block the cut of the log.
 */
@NullMarked
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag("cluster")
@Tag(ClusterOperationSuite.TAG)
@Tag(Tier.FULL)
class ReleasedArchiveApiIT {
  @ArquillianResource private ContainerController containers;

  @Test
  void everyResponseHasWhatTheReleaseHad() throws Exception {
    // Archiving would wait for any other member.
    Map<String, String> alone =
        Map.of("parley.hazelcast.members", "127.0.0.1:" + Ports.of("n1", "hazelcast"));
    Server server =
        new Server(
            "n1",
            new ServerSetup("wildfly", ServerSetup.of("wildfly").installation(), alone),
            containers);
    try {
      ArchivedStream stream = new ArchivedStream(Cluster.started(List.of(server)).client(0));
      ResponseShapes shapes = new ResponseShapes(server, stream.name);
      String origin = server.client().origin();
      shapes.let("origin", origin);
      eventually(
          "the cut",
          () -> shapes.peek("/retention").text(),
          body -> body.contains("\"firstSequence\":512"));
      // First, because the node caches what it has read.
      unavailable(
          shapes, Server.archive().resolve(Layout.bodies(Origin.parse(origin), stream.name)));
      archived(shapes);
      expired(shapes);
      shapes.assertCover("responses-of-an-archive.txt");
    } finally {
      if (server.isAlive()) {
        server.stop();
      }
    }
  }

  private static void unavailable(ResponseShapes shapes, Path bodies) throws Exception {
    Path moved = Files.move(bodies, bodies.resolveSibling("moved"));
    try {
      shapes.get("/log/feed?stream=@");
      shapes.events("/log/events?stream=@", 1);
      awaitArchive(shapes, "failing");
      shapes.get("/status#failing");
    } finally {
      Files.move(moved, bodies);
    }
    awaitArchive(shapes, "ok");
  }

  private static void awaitArchive(ResponseShapes shapes, String state) {
    eventually(
        "the archive is " + state,
        () -> shapes.peek("/status").json().getJsonObject("archive").getString("state"),
        state::equals);
  }

  private static void archived(ResponseShapes shapes) {
    shapes.get("/streams/@");
    shapes.get("/retention");
    shapes.get("/log/entries?limit=1");
    shapes.get("/log/latest?before={origin}/5");
    shapes.get("/log/entries/{origin}/1");
    shapes.let("cursor", shapes.get("/log/feed?stream=@&limit=1").json().getString("next"));
    shapes.get("/log/lag?stream=@&after={cursor}");
  }

  private static void expired(ResponseShapes shapes) {
    shapes.json("PUT", "/groups/@", "{'streams':['@'],'partitions':1,'lease':'1h'}");
    shapes.json("PUT", "/groups/@/members/a", "{}");
    shapes.json("PATCH", "/streams/@", "{'hardLimit':{'entries':1}}");
    shapes.setPolicy("{'hardLimit':{'entries':1}}");
    for (String gone : List.of("/log/entries/{origin}/520", "/log/feed?after={cursor}")) {
      eventually(gone + " has expired", () -> shapes.peek(gone).is(410));
      shapes.get(gone);
    }
    shapes.get("/log/entries?limit=1#expired");
    shapes.get("/tlog");
    shapes.get("/groups/@");
    shapes.json("POST", "/groups/@/members/a/poll?limit=1", "{}").is(410);
    shapes.json("POST", "/groups/@/members/a/poll?limit=1&partial=true", "{}").is(200);
  }
}
