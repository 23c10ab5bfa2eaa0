package io.parley.app.view.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.segment.SegmentIndex;
import io.parley.segment.Segments;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.BytesRef;

/** Decodes all stored fields, terms and columns of an index, because they are compressed. */
final class StoredTexts {
  private final List<String> texts = new ArrayList<>();

  private StoredTexts() {}

  /** It closes the index if that is open. */
  static List<String> of(Segments segments, String name) {
    StoredTexts all = new StoredTexts();
    try (SegmentIndex index = segments.open(name, options -> {})) {
      return index.read(
          reader -> {
            for (LeafReaderContext leaf : reader.leaves()) {
              all.add(leaf.reader());
            }
            return all.texts;
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void add(LeafReader segment) throws IOException {
    var stored = segment.storedFields();
    for (int doc = 0; doc < segment.maxDoc(); doc++) {
      stored
          .document(doc)
          .forEach(
              field ->
                  add(
                      field.binaryValue() == null
                          ? new BytesRef(field.stringValue())
                          : field.binaryValue()));
    }
    for (FieldInfo field : segment.getFieldInfos()) {
      add(Terms.getTerms(segment, field.name).iterator());
      switch (field.getDocValuesType()) {
        case SORTED, SORTED_SET -> add(DocValues.getSortedSet(segment, field.name).termsEnum());
        case BINARY -> {
          BinaryDocValues column = segment.getBinaryDocValues(field.name);
          while (column.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
            add(column.binaryValue());
          }
        }
        default -> {}
      }
    }
  }

  private void add(TermsEnum terms) throws IOException {
    for (BytesRef term = terms.next(); term != null; term = terms.next()) {
      add(term);
    }
  }

  private void add(BytesRef bytes) {
    texts.add(new String(bytes.bytes, bytes.offset, bytes.length, UTF_8));
  }
}
