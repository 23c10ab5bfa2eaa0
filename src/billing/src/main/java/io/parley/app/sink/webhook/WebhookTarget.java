package io.parley.app.sink.webhook;

import io.parley.app.sink.EntryFormat;
import io.parley.app.sink.Message;
import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.Target;
import io.parley.app.sink.TargetException;
import io.parley.app.sink.webhook.Endpoint.Reply;
import io.parley.app.sink.webhook.Receipt.Verdict;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.stream.Corrections;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Delivers a sink's entries to a webhook, at least once. The cursor is stored in the sink's
 * consumer group after the receiver has responded, so a crash in between repeats entries.
 *
 * <p>Many receivers respond to a wrong secret as they do to a bad entry. So before a sink that
 * parks gives an entry up as refused, the entries after it are sent, until the receiver accepts
 * one.
 */
public final class WebhookTarget implements Target {
  private static final String UNDECIDED =
      "The entry is a correction. Define the sink with --corrections (\"corrections\": true) to send such entries, or with --skip-corrections (false) to leave them out";

  /** A longer run of refusals is an outage, unless the receiver accepts a later entry. */
  private static final int MAX_RUN = 3;

  /** One {@link #probe} ends after so many refusals, or after {@link #MAX_PROBE_MICROS}. */
  private static final int MAX_PROBES = 32;

  private static final long MAX_PROBE_MICROS = TimeUnit.SECONDS.toMicros(2);

  /** Datadog accepts an older entry, but then drops it; see {@link #dropWarning}. */
  private static final long DATADOG_MAX_AGE = TimeUnit.HOURS.toMicros(18);

  private static final long WARNING_MICROS = TimeUnit.DAYS.toMicros(1);

  private final int batch;
  private final boolean parks;
  private final boolean isDatadog;
  private final Corrections corrections;
  private final Endpoint endpoint;
  private final LongSupplier time;

  /**
   * The entries that the receiver has taken ahead of the cursor: in a {@link #probe}, or as the
   * good part of a failed batch. {@link #send} leaves them out when their turn comes.
   */
  private final Set<EntryRef> arrived = new HashSet<>();

  /** The entries that were given up since the receiver last accepted one. */
  private final Set<EntryRef> refusedInARow = new HashSet<>();

  /** The messages that {@link #expect} has announced, from which {@link #probe} takes its tests. */
  private List<Message> page = List.of();

  private Predicate<Message> erased = message -> false;
  private long epoch;

  /** Where among the later entries the previous {@link #probe} has ended. */
  private int nextToProbe;

  /** When Datadog last got an entry that is too old for it; or 0. */
  private volatile long sentTooOld;

  /**
   * @param parks whether later entries may overtake a refused one
   * @param folder has the secret files
   * @param time in microseconds since the epoch
   */
  public WebhookTarget(
      SinkDefinition.Webhook webhook,
      boolean parks,
      Path folder,
      EntryFormat format,
      Poster poster,
      LongSupplier time) {
    this.batch = webhook.batch();
    this.parks = parks;
    this.isDatadog =
        webhook.format() == SinkDefinition.Format.JSON
            && webhook.headers().keySet().stream().anyMatch("DD-API-KEY"::equalsIgnoreCase);
    this.corrections =
        webhook.corrections() == null
            ? Corrections.REFUSED
            : webhook.corrections() ? Corrections.SENT : Corrections.SKIPPED;
    this.endpoint = new Endpoint(webhook, folder, format, poster, time);
    this.time = time;
  }

  @Override
  public int batch() {
    return batch;
  }

  @Override
  public Corrections corrections() {
    return corrections;
  }

  @Override
  public VersionVector open(History history, VersionVector acknowledged, Past past) {
    // Each page reads the files again, so a rotation needs no restart.
    endpoint.forgetSecrets();
    page = List.of();
    if (history.epoch() != epoch) {
      epoch = history.epoch();
      arrived.clear();
    }
    return acknowledged;
  }

  @Override
  public void expect(List<Message> messages, Predicate<Message> erased) {
    this.page = messages.stream().filter(one -> !refuses(one)).toList();
    this.erased = erased;
    if (!arrived.isEmpty()) {
      // Forget the entries that are not on this page. Another node may have moved the cursor
      // past them meanwhile, and send would then never remove them.
      arrived.retainAll(messages.stream().map(WebhookTarget::ref).collect(Collectors.toSet()));
    }
  }

  @Override
  public void send(List<Message> messages, VersionVector cursor, Past past) throws TargetException {
    if (messages.stream().anyMatch(this::refuses)) {
      throw TargetException.refused(UNDECIDED, UNDECIDED, null);
    }
    List<Message> due = messages.stream().filter(one -> !arrived.contains(ref(one))).toList();
    if (!due.isEmpty()) {
      Reply reply = post(due);
      if (reply.is(Verdict.FAILED)) {
        throw endpoint.outage(reply);
      }
      if (reply.is(Verdict.REFUSED)) {
        // The caller halves a refused batch, so the receiver is only tested for a single entry.
        // Status 413 needs no test, because a wrong secret does not make an entry too large.
        if (parks && messages.size() == 1 && reply.response().status() != 413) {
          requireWorkingReceiver(ref(due.get(0)), reply);
        }
        throw TargetException.refused(
            Endpoint.describe(reply.response()), endpoint.quote(reply), null);
      }
    }
    messages.forEach(one -> arrived.remove(ref(one)));
  }

  private boolean refuses(Message message) {
    return corrections == Corrections.REFUSED && message.isCorrection();
  }

  private Reply post(List<Message> messages) throws TargetException {
    Reply reply = endpoint.post(messages);
    List<Message> taken =
        reply.is(Verdict.ACCEPTED)
            ? messages
            : reply.receipt().taken().stream().map(messages::get).toList();
    if (!taken.isEmpty()) {
      taken.forEach(one -> arrived.add(ref(one)));
      refusedInARow.clear();
      nextToProbe = 0;
    }
    if (isDatadog
        && taken.stream()
            .anyMatch(one -> time.getAsLong() - one.entry().timestamp() > DATADOG_MAX_AGE)) {
      sentTooOld = time.getAsLong();
    }
    return reply;
  }

  @Override
  public Optional<String> dropWarning() {
    return sentTooOld > 0 && time.getAsLong() - sentTooOld < WARNING_MICROS
        ? Optional.of(
            "Within the last day it has sent entries that were over 18 hours old, which Datadog drops without an error. Read those in Parley instead")
        : Optional.empty();
  }

  /** Throws an outage if the receiver seems to refuse every entry, and not only this one. */
  private void requireWorkingReceiver(EntryRef refused, Reply reply) throws TargetException {
    List<Message> rest = page.stream().dropWhile(one -> !ref(one).equals(refused)).toList();
    // A replayed entry is not on the page, and is parked already.
    if (rest.isEmpty() || hasAnyArrived(rest)) {
      return;
    }
    int refusals = probe(rest.subList(1, rest.size()));
    if (hasAnyArrived(rest)) {
      return;
    }
    // The run of refusals consists of the entries that were given up before, this one, and
    // the probed ones. This one is in the set already if it is being tried again.
    if (refusedInARow.size() + (refusedInARow.contains(refused) ? 0 : 1) + refusals > MAX_RUN) {
      throw TargetException.outage(
          Endpoint.describe(reply.response())
              + " and refuses one entry after another, so no more are parked until it accepts one."
              + " Check the secret, the headers and the format. Testing the sink shows the response",
          null);
    }
    refusedInARow.add(refused);
  }

  private boolean hasAnyArrived(List<Message> messages) {
    return messages.stream().anyMatch(one -> arrived.contains(ref(one)));
  }

  /**
   * Sends later entries one by one while they are refused, and returns how many were. The first
   * {@link #MAX_RUN} are always tried, because they decide whether this is an outage. It then jumps
   * to where the previous try has ended, so that repeated tries get past a long run of bad entries.
   */
  private int probe(List<Message> later) {
    long deadline = time.getAsLong() + MAX_PROBE_MICROS;
    int refusals = 0;
    int next = 0;
    while (next < later.size() && refusals < MAX_PROBES) {
      Message message = later.get(next++);
      if (erased.test(message)) {
        continue;
      }
      if (!isRefused(message)) {
        return refusals;
      }
      refusals++;
      if (refusals == MAX_RUN && nextToProbe < later.size()) {
        next = Math.max(next, nextToProbe);
      }
      if (refusals > MAX_RUN && time.getAsLong() > deadline) {
        break;
      }
    }
    nextToProbe = next;
    return refusals;
  }

  private boolean isRefused(Message message) {
    try {
      return post(List.of(message)).is(Verdict.REFUSED);
    } catch (TargetException e) {
      // The outage is reported when it is this entry's turn.
      return false;
    }
  }

  @Override
  public String test(Message sample) throws TargetException {
    Reply reply = endpoint.post(List.of(sample));
    if (!reply.is(Verdict.ACCEPTED)) {
      throw TargetException.outage(endpoint.quote(reply), null);
    }
    return Endpoint.describe(reply.response());
  }

  private static EntryRef ref(Message message) {
    return EntryRef.of(message.entry());
  }
}
