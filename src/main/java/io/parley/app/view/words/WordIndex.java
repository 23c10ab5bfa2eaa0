package io.parley.app.view.words;

import java.io.IOException;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.PrefixQuery;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Weight;
import org.jspecify.annotations.Nullable;

/** Indexes the words of rows with their positions, and finds them again. */
public final class WordIndex {
  private static final String FIELD = "words";

  private static final FieldType TYPE = new FieldType();

  static {
    TYPE.setIndexOptions(IndexOptions.DOCS_AND_FREQS_AND_POSITIONS);
    TYPE.setOmitNorms(true);
    TYPE.freeze();
  }

  private WordIndex() {}

  /** Takes the result of {@link Words#joined}. */
  public static IndexableField field(String joined) {
    return new Field(FIELD, joined, TYPE) {
      @Override
      public TokenStream tokenStream(Analyzer analyzer, @Nullable TokenStream reused) {
        return (reused instanceof Tokens tokens ? tokens : new Tokens()).of(joined);
      }
    };
  }

  /** Prepares a search in one segment. */
  public static Weight search(LeafReader segment, Words words) throws IOException {
    BooleanQuery.Builder all = new BooleanQuery.Builder();
    for (Words.Phrase phrase : words.phrases()) {
      all.add(
          phrase.prefix()
              ? new PrefixQuery(new Term(FIELD, phrase.words().get(0)))
              : new PhraseQuery(FIELD, phrase.words().toArray(String[]::new)),
          BooleanClause.Occur.FILTER);
    }
    IndexSearcher searcher = new IndexSearcher(segment);
    // The default cache would take memory outside the budget of the views.
    searcher.setQueryCache(null);
    return searcher.createWeight(searcher.rewrite(all.build()), ScoreMode.COMPLETE_NO_SCORES, 1);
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
