package io.parley.app.sink.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Rights;
import io.parley.api.group.GroupFields;
import io.parley.api.group.GroupRequest;
import io.parley.api.group.GroupWrites;
import io.parley.app.Applications;
import io.parley.app.sink.http.WebhookBodies;
import io.parley.app.sink.service.sql.TableReport;
import io.parley.app.sink.webhook.Poster;
import io.parley.app.view.service.ViewNode;
import io.parley.group.Groups;
import io.parley.identity.PrivateFile;
import io.parley.local.LocalNetwork;
import io.parley.merkle.Hash;
import io.parley.node.config.Settings;
import io.parley.replica.ErasureCell;
import io.parley.replica.FailedEntry;
import io.parley.replica.Identity;
import io.parley.replica.RetentionLimits;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Provenance;
import io.parley.retention.StreamPolicy;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** A node of a local network whose sinks work in the caller's thread. */
final class SinkNode {
  static final String SECRET = "whsec_" + Base64.getEncoder().encodeToString(new byte[24]);
  static final String URL = "https://receiver.test/hooks";

  final ViewNode node;
  Sinks.Parts parts;
  Sinks sinks;

  SinkNode(String id, LocalNetwork network, Path secrets, Poster poster, DataSource database) {
    this(ViewNode.inMemory(id, network), network, secrets, poster, database);
  }

  SinkNode(ViewNode node, LocalNetwork network, Path secrets, Poster poster, DataSource database) {
    this.node = node;
    writeSecret(secrets, "hook", SECRET);
    Map<String, String> settings =
        Map.of(
            "parley.sinks.urls",
            URL,
            "parley.sinks.secrets",
            secrets.toString(),
            "parley.sinks.data-sources",
            "jdbc/dwh");
    Targets targets =
        new Targets(
            Settings.read(name -> Optional.ofNullable(settings.get(name)), node.local.id()),
            new WebhookBodies(),
            () -> poster,
            name -> database,
            network::time);
    node.wiring = platform -> new Applications(platform, () -> targets, null);
    restart();
  }

  static void writeSecret(Path folder, String name, String text) {
    try {
      Files.deleteIfExists(folder.resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    new PrivateFile(name, folder.resolve(name), 1000).create(text);
  }

  /** Forgets all that is not stored. */
  void restart() {
    if (sinks != null) {
      sinks.stop();
    }
    node.restartViews();
    sinks = node.apps.sinks();
    parts = sinks.parts;
  }

  boolean put(String name, String json) {
    return node.write(sinks.putting(name, json.replace('\'', '"'))).created();
  }

  void rewind(String name) {
    write(batch -> Groups.rewind(batch, Sinks.groupOf(name), 0, false));
  }

  /** Rewinds as the API does, and returns the response. */
  JsonObject rewind(String name, String start) {
    GroupFields.Body body = GroupFields.body(("{\"start\":\"" + start + "\"}").getBytes(UTF_8));
    GroupRequest request = new GroupRequest(node.data, Rights.ALL, Sinks.groupOf(name), body, null);
    return GroupWrites.rewind(request).toCompletableFuture().join().body().get().build();
  }

  /** Lets these nodes work until the repair has ended, and all have heard of that. */
  TableReport repair(
      String name, Repair.Options options, LocalNetwork network, List<SinkNode> nodes) {
    CompletableFuture<TableReport> repair = sinks.repair(name, options);
    for (int i = 0; i < 60 && !repair.isDone(); i++) {
      run(network, 1, nodes);
    }
    run(network, 6, nodes);
    return Objects.requireNonNull(repair.getNow(null), "the repair has not ended");
  }

  void settleParked(String name, boolean discard) {
    write(batch -> Groups.requestReplay(batch, Sinks.groupOf(name), null, discard));
  }

  void limit(RetentionLimits retention, RetentionLimits hardLimit) {
    write(new StreamPolicy("**", retention, hardLimit, true)::write);
  }

  private void write(Consumer<WriteBatch> change) {
    node.local.write(
        batch -> {
          change.accept(batch);
          return true;
        });
  }

  List<FailedEntry> parked(String name) {
    return sinks.status(name).group().partition(0).parked();
  }

  /** Site berlin erases an entry whose copy, if there was one, has been cut from the log. */
  void receiveErasure(String stream, String id, long written, long now) {
    Provenance.Scope scope = new Provenance.Scope("berlin", true, written, 1, now);
    Hash target = Identity.of(id).hash(stream);
    node.local.write(
        batch ->
            batch.write(
                stamp ->
                    new ErasureCell(
                        stamp,
                        "asked",
                        "site:berlin",
                        target,
                        stream,
                        List.of(),
                        null,
                        0,
                        false,
                        scope)));
  }

  boolean hasErased() {
    return node.data.retention().erasures().stream().allMatch(sinks::hasApplied);
  }

  /** Lets seconds pass, in each of which these nodes tick. */
  static void run(LocalNetwork network, int seconds, List<SinkNode> nodes) {
    for (int i = 0; i < seconds; i++) {
      network.round();
      nodes.forEach(one -> one.sinks.supervise());
      network.round();
    }
  }
}
