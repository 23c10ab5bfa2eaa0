package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.ElementLines;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.claim.Claim;
import io.parley.client.internal.collection.SetView;
import io.parley.client.internal.operation.CollectionType;
import io.parley.client.internal.operation.Condition;
import io.parley.client.internal.operation.Expiry;
import io.parley.client.internal.watch.Selector;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * A set of texts that all nodes can change concurrently. A removal takes only the adds that it has
 * seen, so a concurrent add survives it. Each member is stored and replicated alone, so the cost of
 * a change does not depend on the size of the set.
 *
 * @since 1.2.0
 */
public final class ParleySet {
  final ElementLines lines;

  ParleySet(Nodes nodes, String name) {
    this(new ElementLines(nodes, CollectionType.SET, name, Expiry.NEVER));
  }

  private ParleySet(ElementLines lines) {
    this.lines = lines;
  }

  /** Its name. */
  public String name() {
    return lines.name();
  }

  /** The same set, with another replication level for writes. */
  public ParleySet withLevel(ReplicationLevel level) {
    return new ParleySet(lines.withLevel(level));
  }

  /**
   * The same set, but each member that it adds disappears after this time, by the node's clock.
   * Adding it again renews it.
   */
  public ParleySet expiringAfter(Duration time) {
    return new ParleySet(lines.expiring(new Expiry.After(time)));
  }

  /** As {@link #expiringAfter}, at a fixed time. */
  public ParleySet expiringAt(Instant time) {
    return new ParleySet(lines.expiring(new Expiry.At(time)));
  }

  /** Adds a member, also if the set has it already. */
  public Written add(String member) {
    return Outcome.of(addAsync(member));
  }

  /** As {@link #add(String)}, without waiting. */
  public CompletableFuture<Written> addAsync(String member) {
    return lines.write(member, Optional.empty(), Condition.NONE);
  }

  /**
   * As {@link ParleyMap#renew}. Unlike {@link #add}, it does not bring back a member that the node
   * no longer has.
   *
   * @since 2.0.0
   */
  public boolean renew(String member, Duration time) {
    return Outcome.of(renewAsync(member, time));
  }

  /**
   * As {@link #renew}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Boolean> renewAsync(String member, Duration time) {
    return lines.renew(member, time);
  }

  /**
   * Adds a member that nobody else has, as {@link ParleyMap#claim} does. The result is empty if the
   * set has it already.
   */
  public Optional<Written> claim(String member) {
    return Outcome.of(claimAsync(member));
  }

  /** As {@link #claim(String)}, without waiting. */
  public CompletableFuture<Optional<Written>> claimAsync(String member) {
    return Claim.make(lines, member, Optional.empty());
  }

  /**
   * Removes the adds of a member that the node has. Returns whether there were any, or false for a
   * user who may not read the set.
   */
  public boolean remove(String member) {
    return Outcome.of(removeAsync(member));
  }

  /** As {@link #remove(String)}, without waiting. */
  public CompletableFuture<Boolean> removeAsync(String member) {
    return lines.remove(member, Condition.NONE);
  }

  /** As {@link #remove(String)}, but adds that were made after this version was read stay. */
  public boolean remove(String member, String version) {
    return Outcome.of(removeAsync(member, version));
  }

  /** As {@link #remove(String, String)}, without waiting. */
  public CompletableFuture<Boolean> removeAsync(String member, String version) {
    return lines.remove(member, new Condition.Replacing(version));
  }

  /** Removes the members that the node lists. Concurrent adds stay, and it is not atomic. */
  public void clear() {
    Outcome.of(clearAsync());
  }

  /** As {@link #clear()}, without waiting. */
  public CompletableFuture<Void> clearAsync() {
    return lines.clear();
  }

  /** Whether the node that responds has this member. */
  public boolean contains(String member) {
    return get(member).isPresent();
  }

  /**
   * As {@link #contains}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Boolean> containsAsync(String member) {
    return getAsync(member).thenApply(Optional::isPresent);
  }

  /**
   * The number of members. The node counts them at each call, but does not send them.
   *
   * @since 2.0.0
   */
  public long size() {
    return Outcome.of(sizeAsync());
  }

  /**
   * As {@link #size}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Long> sizeAsync() {
    return lines.size();
  }

  /** A member with its version; empty if the set does not have it. */
  public Optional<SetMember> get(String member) {
    return lines.items().read(name(), Arguments.element("member", member), SetMember::of);
  }

  /** As {@link #get}, without waiting. */
  public CompletableFuture<Optional<SetMember>> getAsync(String member) {
    return lines.items().readAsync(name(), Arguments.element("member", member), SetMember::of);
  }

  /** The members, in order. Each 1,000 take a request, so this is no snapshot. */
  public Set<String> members() {
    return list().keySet();
  }

  /**
   * As {@link #members}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Set<String>> membersAsync() {
    return listAsync().thenApply(Map::keySet);
  }

  /**
   * This set as a writable {@link Set}, with the limits of {@link ParleyMap#asMap}. So two callers
   * can both get true from {@code add}, which {@link #claim} rules out.
   *
   * @since 2.0.0
   */
  public Set<String> asSet() {
    return new SetView(this, () -> lines.iterator((member, _) -> member));
  }

  /** As {@link #members}, with their versions. */
  public Map<String, SetMember> list() {
    return Outcome.of(listAsync());
  }

  /** As {@link #list()}, without waiting. */
  public CompletableFuture<Map<String, SetMember>> listAsync() {
    return lines.list((_, item) -> SetMember.of(item));
  }

  /**
   * The members in memory, which follow the cluster. It returns at once, so the result is empty and
   * stale at first.
   */
  public LiveMap<SetMember> live() {
    return new LiveMap<>(lines.nodes(), selector(), SetMember::of);
  }

  /**
   * As {@link Counter#watch}, for each member that exists or is added. The second argument is empty
   * once a reported member is gone.
   */
  public Watch watch(BiConsumer<String, Optional<SetMember>> listener) {
    return new Watch(
        lines.nodes(),
        selector(),
        (member, event) -> listener.accept(member, event.map(SetMember::of)));
  }

  private Selector selector() {
    return Selector.collection(Selector.Kind.SET, name());
  }
}
