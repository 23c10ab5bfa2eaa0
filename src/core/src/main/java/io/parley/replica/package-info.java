/**
 * One node's copy of the shared state, and how copies merge. Start with {@link
 * io.parley.replica.Replica} and {@link io.parley.replica.WriteBatch}.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <b>cell</b> is one write: an <b>entry</b> of the log, or a <b>named cell</b> such as a
 *       register's value. Named cells of one kind and name are <b>rivals</b>, and may replace each
 *       other.
 *   <li>An <b>origin</b> is a node and the incarnation of its database. It numbers its cells with
 *       <b>versions</b>. A <b>delta</b> is one origin's cells in a range of versions.
 *   <li>A <b>tombstone</b> is a named cell that only deletes. It is <b>purged</b> once it is
 *       <b>stable</b>, which means that every peer has it.
 *   <li>An entry has a header and a <b>body</b>. Erasure, expiry and archiving drop the body. A
 *       <b>cut</b> drops the first entries of a log altogether.
 *   <li>A <b>fork</b> is two different histories, or <b>sides</b>, of one origin.
 *   <li>A cell's <b>weight</b> is an upper bound of its size in bytes.
 * </ul>
 *
 * <p>I1, I2 and so on are the invariants in {@code src/docs/internals/design.md}.
 *
 * <h2>Classes by job</h2>
 *
 * <dl>
 *   <dt>State and storage
 *   <dd>{@code Replica} holds a {@link io.parley.replica.ReplicaState}, with an {@code OriginState}
 *       for each origin. It commits {@code Changes} to a {@link io.parley.replica.Store}, and finds
 *       entries through a {@code LogIndex}.
 *   <dt>Writing
 *   <dd>A {@code WriteBatch} stages {@code LocalWrites} and {@code RemoteWrites} in a {@code
 *       WriteSet}. {@code PageCheck} and {@code DeltaCheck} check what peers send.
 *   <dt>The log
 *   <dd>A {@code NewEntry} becomes an {@link io.parley.replica.Entry}, which has an {@code
 *       EntryHeader} and an {@code EntryBody}. {@link io.parley.replica.Deduplicator} recognises
 *       repeats by their {@code Identity}. {@link io.parley.replica.Feed} and {@code PartitionFeed}
 *       give consumers their next entries.
 *   <dt>Kinds of cell
 *   <dd>{@link io.parley.replica.CellKinds} lists each kind of {@link io.parley.replica.NamedCell}
 *       with its {@code KindBehavior}. {@code CanonicalWriter} and {@code CanonicalReader} encode
 *       them, within {@code Limits}.
 *   <dt>Values
 *   <dd>{@link io.parley.replica.Counters} reads {@code CounterCell}s, and {@link
 *       io.parley.replica.Elements} the {@code ElementCell}s of sets and maps. {@code
 *       RegisterCell}, {@code MaxCell} and {@code UserCell} are the other values.
 *   <dt>Checkpoints
 *   <dd>{@link io.parley.replica.CheckpointCells} holds each {@code BarrierCell}, {@code
 *       HeaderCell}, {@code AbortCell} and {@code RemovalCell}.
 *   <dt>Consumer groups
 *   <dd>{@link io.parley.replica.GroupCell} defines one. {@code MemberCell}, {@code PartitionCell},
 *       {@code MovesCell} and {@code ReplayCell} hold its members, progress, moves and replays.
 *   <dt>Comparing replicas
 *   <dd>A {@link io.parley.replica.Digest} tells what a replica has, and a {@link
 *       io.parley.replica.Page} of {@code Delta}s carries what another lacks.
 *   <dt>Retention, erasure and the archive
 *   <dd>{@link io.parley.replica.Removals} holds the {@code RetentionCell}s, {@code ErasureCell}s,
 *       {@code ExpiryCell}s and {@code ArchiveCell}s, and {@code PolicyTable} resolves the
 *       policies. {@link io.parley.replica.Pruner} drops what they remove, and {@code Pruning}
 *       records it.
 *   <dt>Forks and wrong clocks
 *   <dd>{@link io.parley.replica.ForkComparison} finds the {@code ForkedWrite}s of one side, and
 *       {@code ForkedSide} decides what happens to them. {@link io.parley.replica.Restamping} and
 *       {@code Reissue} correct timestamps.
 *   <dt>Damage
 *   <dd>{@link io.parley.replica.Scrub} finds {@code Damage}, and {@link
 *       io.parley.replica.CellRepair} mends named cells through a {@code RepairStore}.
 * </dl>
 *
 * <p>This package has the public types, and the classes that are tied to their package-private
 * members. The rest is below {@code io.parley.replica.internal}, whose comment lists its parts.
 *
 * <p>May use {@code crdt}, {@code merkle} and {@code java.*}. No threads, clocks or randomness:
 * time and storage are parameters. Nothing here is thread-safe unless its Javadoc says so.
 */
@NullMarked
package io.parley.replica;

import org.jspecify.annotations.NullMarked;
