/**
 * The protocol that copies every write to all nodes, as a state machine. Start with {@link
 * io.parley.gossip.Gossip}, which explains its terms, messages and hard cases.
 *
 * <dl>
 *   <dt>Running the protocol
 *   <dd>{@link io.parley.gossip.Committer} runs the writer's turns, with {@link
 *       io.parley.gossip.GossipSettings} and a {@link io.parley.gossip.Transport}. Behind {@code
 *       Gossip}, {@code TurnCycle} does the work of a turn and {@code Rounds} that of the timer.
 *       {@code Incoming} dispatches messages, and {@code Roster} changes the peers.
 *   <dt>Messages
 *   <dd>{@link io.parley.gossip.Message} lists them, and {@link io.parley.gossip.Protocol} has
 *       their version. {@code PushMessage} and {@code PageMessage} carry cells, and a {@code
 *       PageRun} joins pages. {@code DigestMessage}, {@code BriefMessage}, {@code BucketRequest}
 *       and {@code BucketAnswer} compare replicas.
 *   <dt>Waiting for peers
 *   <dd>{@link io.parley.gossip.Acknowledgements} tracks what they have {@code Confirmed}, by
 *       {@code AckRequest} and {@code Ack}.
 *   <dt>Forks
 *   <dd>{@link io.parley.gossip.ForkResolver} resolves a {@code Fork} in steps: {@code
 *       PeerComparison}, {@code ForkDecision}, {@code SideRemoval} and {@code ForkFetch}. {@code
 *       ForkResolution} is its progress.
 *   <dt>Repairs and imports
 *   <dd>{@link io.parley.gossip.Repairs} replaces damaged rows with copies from peers, and {@link
 *       io.parley.gossip.Imports} merges a file.
 *   <dt>Retention
 *   <dd>{@link io.parley.gossip.RetentionPeers} tells what may be dropped, with {@code CutChecks}
 *       and {@code MissingBodies}.
 *   <dt>Signed heads
 *   <dd>{@link io.parley.gossip.Heads} signs and exchanges them on a thread of its own, behind
 *       {@code HeadChannel}.
 *   <dt>Status
 *   <dd>{@link io.parley.gossip.GossipStatus}, {@code GossipStatistics}, {@code ClockStatus},
 *       {@code Peer} and {@code NodeReport}.
 * </dl>
 *
 * <p>This package has the public types, and the classes that need their package-private members.
 * The rest of the protocol is below {@code io.parley.gossip.internal}, whose comment lists its
 * parts.
 *
 * <p>May use {@code replica}, {@code head}, {@code tlog}, {@code crdt}, {@code merkle}, {@code
 * limit} and {@code java.*}. No threads, clocks or unseeded randomness; the transport is a port.
 * Nothing here is thread-safe: the one writer calls it.
 */
@NullMarked
package io.parley.gossip;

import org.jspecify.annotations.NullMarked;
