package io.parley.app.view.columns;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.Measure;
import io.parley.app.view.Reading;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.app.view.words.WordIndex;
import io.parley.replica.Stamp;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.SortedDocValuesField;
import org.apache.lucene.document.SortedSetDocValuesField;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Builds the Lucene document of one row, with the fields that {@link Columns} names. */
public final class Document {
  final List<IndexableField> fields = new ArrayList<>(24);

  /**
   * The hash given to {@link #identity(long)}, by which {@link ViewIndex} knows what it has
   * buffered.
   */
  @Nullable Long identity;

  /**
   * Begins a document with the fields that every document has.
   *
   * @param name a term that no other document has
   */
  public Document(Key name, Kind kind, long time, byte[] content) {
    fields.add(new StringField(Columns.NAME, new BytesRef(name.bytes()), Field.Store.NO));
    // This must be the first stored field, because Segment.contents stops at any other.
    fields.add(new StoredField(Columns.CONTENT, content));
    fields.add(new NumericDocValuesField(Columns.KIND, kind.code));
    fields.add(new NumericDocValuesField(Columns.TIME, time));
  }

  /** What {@link #row} takes as the source. */
  public static Key source(String stream, @Nullable String site) {
    return new Bytes.Writer().text(stream).text(site).toKey();
  }

  public Document term(Key term) {
    fields.add(new StringField(Columns.TERMS, new BytesRef(term.bytes()), Field.Store.NO));
    return this;
  }

  public void identity(long hash) {
    identity = hash;
    fields.add(new LongPoint(Columns.IDENTITY, hash));
  }

  /**
   * Adds the columns that every row has.
   *
   * @param origin as {@link Bytes.Writer#origin} writes it
   */
  public void row(Stamp stamp, Key origin, Key source) {
    fields.add(new NumericDocValuesField(Columns.TIMESTAMP, stamp.timestamp()));
    fields.add(new NumericDocValuesField(Columns.VERSION, stamp.version()));
    sorted(Columns.ORIGIN, origin.bytes());
    sorted(Columns.SOURCE, source.bytes());
  }

  /**
   * Keeps the words of a row's texts.
   *
   * @param joined as {@link io.parley.app.view.words.Analysis#joined} gives them
   * @param searchable whether a search finds the row
   */
  public void words(String joined, boolean searchable) {
    fields.add(new StoredField(Columns.WORDS, joined));
    if (searchable) {
      fields.add(WordIndex.field(joined));
    }
  }

  /** Adds the columns that totals read. */
  public void reading(Reading reading, List<Measure> measures) {
    String key = reading.key();
    if (key != null) {
      sorted(Columns.KEY, key.getBytes(UTF_8));
    }
    for (int i = 0; i < reading.fields().size(); i++) {
      sorted(Columns.FIELDS.get(i), new Bytes.Writer().texts(reading.fields().get(i)).toBytes());
    }
    for (int i = 0; i < measures.size(); i++) {
      List<String> texts = reading.values().get(i);
      if (!texts.isEmpty()) {
        value(i, measures.get(i).kind(), texts);
      }
    }
  }

  private void value(int index, Measure.Kind kind, List<String> texts) {
    String column = Columns.VALUES.get(index);
    switch (kind) {
      case COUNT -> {}
      case SUM, MIN, MAX, AVG -> number(index, new BigDecimal(texts.get(0)));
      case LATEST -> sorted(column, texts.get(0).getBytes(UTF_8));
      case UNIQUE ->
          texts.forEach(
              text ->
                  fields.add(
                      new SortedSetDocValuesField(column, new BytesRef(text.getBytes(UTF_8)))));
    }
  }

  private void number(int index, BigDecimal number) {
    long code = Columns.LARGE;
    if (number.precision() <= Columns.SMALL_DIGITS) {
      code = (number.unscaledValue().longValue() << Columns.SCALE_BITS) | number.scale();
    } else {
      fields.add(
          new BinaryDocValuesField(
              Columns.LARGE_VALUES.get(index), new BytesRef(number.toPlainString())));
    }
    fields.add(new NumericDocValuesField(Columns.VALUES.get(index), code));
  }

  private void sorted(String column, byte[] value) {
    fields.add(new SortedDocValuesField(column, new BytesRef(value)));
  }
}
