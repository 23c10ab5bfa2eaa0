package io.parley.app.threshold.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.statement.service.Statements;
import io.parley.app.view.service.ViewNode;
import io.parley.crdt.VersionVector;
import io.parley.it.support.JsonText;
import io.parley.local.LocalNetwork;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.RetentionLimits;
import io.parley.retention.StreamPolicy;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;

/** A node of a local network with the thresholds of one view. JSON has single quotes. */
public final class ThresholdNode {
  static final String VIEW = "usage";
  static final String STREAM = "_thresholds.usage";

  final ViewNode node;
  Statements statements;
  Thresholds thresholds;
  Notifier notifier;

  /** It uses the node's present views. */
  public ThresholdNode(ViewNode node) {
    this.node = node;
    start();
  }

  /** Its ids last only a minute, so that they cannot stand in for the marks. */
  static ThresholdNode join(String id, LocalNetwork network, List<Changes> dump) {
    ViewNode node = ViewNode.restored(id, network, dump);
    node.data
        .wholeLog()
        .local()
        .identities()
        .policy()
        .retain(Duration.ofMinutes(1), VersionVector.EMPTY, VersionVector.EMPTY);
    return new ThresholdNode(node);
  }

  private void start() {
    statements = node.apps.statements();
    thresholds = node.apps.thresholds();
    notifier = node.apps.notifier();
    node.local.holdFor(node.apps.components().holds());
  }

  /** Forgets all that is not stored. */
  void restart() {
    node.restartViews();
    start();
  }

  public void advance() {
    do {
      node.finishViews();
    } while (statements.advance());
    notifier.advance();
  }

  /** Returns whether all erasures are finished. */
  boolean finishErasures() {
    return node.data.retention().erasures().stream()
        .allMatch(one -> thresholds.erase(one, node.status().stable()));
  }

  public void put(String name, String json) {
    node.write(thresholds.putting(node.views.get(VIEW), name, json.replace('\'', '"')));
  }

  void expire(String stream) {
    node.local.write(
        batch -> {
          new StreamPolicy(stream, new RetentionLimits(1_000_000, 0, 0), RetentionLimits.NONE, true)
              .write(batch);
          return true;
        });
  }

  /** The stored notices that have a body, including copies. */
  List<Entry> entries() {
    return node.state().version().asMap().keySet().stream()
        .flatMap(
            origin ->
                node
                    .store
                    .entries(origin, 0, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE)
                    .stream())
        .filter(one -> one.stream().equals(STREAM) && one.hasBody())
        .toList();
  }

  List<String> notices() {
    return entries().stream().map(ThresholdNode::describe).sorted().toList();
  }

  static String describe(Entry notice) {
    JsonObject json = JsonText.object(new String(notice.payload(), UTF_8));
    return String.join(" ", json.getString("period"), json.getString("key"), json.getString("at"));
  }
}
