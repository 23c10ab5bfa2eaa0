package io.parley.app.view.words;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.ConjunctionUtils;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.MultiPhraseQuery;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.PrefixQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.Weight;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/** Indexes the words of rows with their positions, and finds them again. */
public final class WordIndex {
  private static final String FIELD = "words";

  private static final FieldType TYPE = new FieldType();

  /**
   * How many of a prefix's words are searched at once. There may be millions, and each takes
   * memory.
   */
  private static final int ENDINGS_AT_ONCE = 512;

  static {
    TYPE.setIndexOptions(IndexOptions.DOCS_AND_FREQS_AND_POSITIONS);
    TYPE.setOmitNorms(true);
    TYPE.freeze();
  }

  private WordIndex() {}

  /** The field that indexes a row's words, as {@link Analysis#joined} gives them. */
  public static IndexableField field(String joined) {
    return new Field(FIELD, joined, TYPE) {
      @Override
      public TokenStream tokenStream(Analyzer analyzer, @Nullable TokenStream reused) {
        return (reused instanceof Tokens tokens ? tokens : new Tokens()).of(joined);
      }
    };
  }

  /** A search in one segment, which can be run many times. */
  @FunctionalInterface
  public interface Search {
    /** The matching documents; null if there are none. */
    @Nullable DocIdSetIterator run() throws IOException;
  }

  public static Search search(LeafReader segment, Words words) throws IOException {
    BooleanQuery.Builder all =
        new BooleanQuery.Builder().add(new MatchAllDocsQuery(), BooleanClause.Occur.FILTER);
    List<FixedBitSet> sets = new ArrayList<>();
    for (Words.Phrase phrase : words.phrases()) {
      // A phrase that ends in a prefix is evaluated at once, into a bit set; see ENDINGS_AT_ONCE.
      if (phrase.prefix() && phrase.words().size() > 1) {
        sets.add(passing(segment, phrase));
      } else {
        all.add(
            phrase.prefix()
                ? new PrefixQuery(new Term(FIELD, phrase.words().get(0)))
                : new PhraseQuery(FIELD, phrase.words().toArray(String[]::new)),
            phrase.excluded() ? BooleanClause.Occur.MUST_NOT : BooleanClause.Occur.FILTER);
      }
    }
    Weight weight = weightOf(segment, all.build());
    return () -> {
      Scorer found = weight.scorer(segment.getContext());
      if (found == null) {
        return null;
      }
      List<DocIdSetIterator> parts = new ArrayList<>(List.of(found.iterator()));
      sets.forEach(set -> parts.add(new BitSetIterator(set, 0)));
      return sets.isEmpty() ? parts.get(0) : ConjunctionUtils.intersectIterators(parts);
    };
  }

  /** The documents that have a phrase which ends in a prefix, or that lack an excluded one. */
  private static FixedBitSet passing(LeafReader segment, Words.Phrase phrase) throws IOException {
    FixedBitSet docs = new FixedBitSet(segment.maxDoc());
    List<Term> words = phrase.words().stream().map(word -> new Term(FIELD, word)).toList();
    TermsEnum endings =
        new PrefixQuery(words.get(words.size() - 1)).getTermsEnum(Terms.getTerms(segment, FIELD));
    for (BytesRef next = endings.next(); next != null; ) {
      List<Term> some = new ArrayList<>();
      for (; next != null && some.size() < ENDINGS_AT_ONCE; next = endings.next()) {
        some.add(new Term(FIELD, next));
      }
      MultiPhraseQuery.Builder query = new MultiPhraseQuery.Builder();
      words.subList(0, words.size() - 1).forEach(query::add);
      Scorer found =
          weightOf(segment, query.add(some.toArray(Term[]::new)).build())
              .scorer(segment.getContext());
      if (found != null) {
        docs.or(found.iterator());
      }
    }
    if (phrase.excluded()) {
      docs.flip(0, docs.length());
    }
    return docs;
  }

  private static Weight weightOf(LeafReader segment, Query query) throws IOException {
    IndexSearcher searcher = new IndexSearcher(segment);
    // The default cache would take memory outside the budget of the views.
    searcher.setQueryCache(null);
    return searcher.createWeight(searcher.rewrite(query), ScoreMode.COMPLETE_NO_SCORES, 1);
  }

  private static final class Tokens extends TokenStream {
    private final CharTermAttribute term = addAttribute(CharTermAttribute.class);
    private String joined = "";
    private int next;

    Tokens of(String words) {
      joined = words;
      next = 0;
      return this;
    }

    @Override
    public boolean incrementToken() {
      int end = joined.indexOf(' ', next);
      if (end < 0) {
        // The writer keeps this stream, which must not keep words that may be erased.
        of("");
        return false;
      }
      clearAttributes();
      term.append(joined, next, end);
      next = end + 1;
      return true;
    }
  }
}
