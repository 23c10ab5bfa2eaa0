package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.Reading;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.rows.Bytes;
import io.parley.replica.Identity;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.api.RecordMetadata;

/**
 * The first stage of a roll-up (see the package comment). It reads each record by the view, and
 * passes it to the {@link Accumulator} of its id. It keeps no state, so the input topics may get
 * more partitions.
 *
 * <p>Its output begins with the topic's id and the record's {@link Place}. An event continues with
 * its group, its {@link RollUp}, its id and a hash of its content. A {@link DeadLetter} has its
 * reason in a header, and continues with the record's key and value. The event of a mended dead
 * letter has the first record's place in a header. A record without a key is a {@link ViewReach}.
 */
final class EventMapper extends ContextualProcessor<byte[], byte[], byte[], byte[]> {
  private static final int ID_BYTES = 16;

  private final Settings settings;
  private final Sources sources;
  private EventReader reader;

  EventMapper(Settings settings, Sources sources) {
    this.settings = settings;
    this.sources = sources;
    this.reader = new EventReader(settings);
  }

  @Override
  public void init(ProcessorContext<byte[], byte[]> context) {
    super.init(context);
    // An aborted transaction may have taken a report with it, so a new reader reports again.
    reader = new EventReader(settings, this::report);
  }

  private void report(ViewReach reach) {
    Headers headers = new RecordHeaders().add(Progress.HEADER, ViewReach.SENDER.getBytes(UTF_8));
    context()
        .forward(
            new Record<byte[], byte[]>(
                null, reach.json().getBytes(UTF_8), context().currentSystemTimeMs(), headers));
  }

  @Override
  public void process(Record<byte[], byte[]> record) {
    RecordMetadata at = context().recordMetadata().orElseThrow();
    Place place = sources.placeOf(at.topic(), at.partition(), at.offset());
    Optional<Place> mended = sources.mendedBy(record.headers());
    // In a view without a time, a mended record belongs to the period of the first.
    long millis =
        mended.isEmpty()
            ? record.timestamp()
            : DeadLetter.timeIn(record.headers())
                .map(Instant::toEpochMilli)
                .orElse(record.timestamp());
    Optional<Record<byte[], byte[]>> next;
    try {
      next =
          reader
              .read(record.key(), record.value(), record.headers(), millis)
              .map(event -> encode(event, place, mended));
    } catch (IllegalArgumentException e) {
      byte[] letter =
          begin(place)
              .bytes(DeadLetter.limitedKey(record.key()))
              .bytes(DeadLetter.limited(record.value()))
              .toBytes();
      Headers headers =
          DeadLetter.headers(
              record.headers(),
              mended.orElse(place),
              Encodings.explained(e, record.value()),
              reader.timeOf(record.value(), record.headers(), millis));
      next =
          Optional.of(
              new Record<>(
                  place.toString().getBytes(UTF_8),
                  letter,
                  context().currentSystemTimeMs(),
                  headers));
    }
    next.ifPresent(context()::forward);
  }

  /**
   * Returns an id in at most 16 bytes. Only a long id is hashed, so that short numbered ids lie
   * together in the store.
   */
  private static byte[] shortened(Identity identity) {
    Bytes.Writer whole = new Bytes.Writer().text(identity.source()).text(identity.id());
    byte[] bytes = whole.toBytes();
    return bytes.length < ID_BYTES ? bytes : whole.toHash(ID_BYTES).bytes();
  }

  private Bytes.Writer begin(Place place) {
    return new Bytes.Writer(256)
        .text(sources.idOf(place))
        .text(place.topic())
        .natural(place.partition())
        .natural(place.offset());
  }

  private Record<byte[], byte[]> encode(
      EventReader.Event event, Place place, Optional<Place> mended) {
    ViewDefinition view = event.view();
    Reading reading = event.reading();
    byte[] id = event.identity() == null ? null : shortened(event.identity());
    RollUp.Group group = RollUp.Group.of(view, settings.window, reading);
    // This hash tells a repeat from a conflict. It leaves the time out if that is only the record's
    // timestamp, which differs when a producer sends the event again.
    int content =
        Objects.hash(
            view.time() == null ? 0 : reading.time(),
            reading.key(),
            group.fields(),
            reading.values());
    byte[] value =
        begin(place)
            .bytes(group.encode())
            .bytes(RollUp.of(view, reading, place).encode())
            .bytes(id)
            .natural(Integer.toUnsignedLong(content))
            .toBytes();
    // The key chooses the accumulator. A repeat must reach the one that has seen the event, so the
    // key is the id, or else the mended dead letter's place. Any other record needs a key that is
    // the same whenever it is read.
    byte[] key =
        id != null
            ? id
            : mended
                .map(Place::toString)
                .orElseGet(() -> Objects.requireNonNullElseGet(reading.key(), place::toString))
                .getBytes(UTF_8);
    // Retention in our own topics goes by this timestamp, so it cannot be that of an old event.
    Record<byte[], byte[]> next = new Record<>(key, value, context().currentSystemTimeMs());
    mended.ifPresent(
        first -> next.headers().add(DeadLetter.RECORD, first.toString().getBytes(UTF_8)));
    return next;
  }
}
