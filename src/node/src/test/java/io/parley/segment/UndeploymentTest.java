package io.parley.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.Term;
import org.junit.jupiter.api.Test;

/** Payara loads no classes during undeployment, and the store closes the indexes then. */
class UndeploymentTest {
  /** Leaves an index with writes that are not committed, and returns what closes it. */
  public static final class Application implements Callable<Runnable> {
    @Override
    public Runnable call() throws IOException {
      Segments.prepareClose();
      Segments segments = new Segments(new MemoryPages());
      SegmentIndex index = segments.open("sales", config -> {});
      for (int number = 0; number < 3; number++) {
        index.commit(Map.of());
        index
            .writer()
            .addDocument(
                List.of(
                    new StringField("id", "id" + number, Field.Store.NO),
                    new StoredField("content", number),
                    new LongPoint("point", number),
                    new NumericDocValuesField("number", number)));
      }
      index.writer().deleteDocuments(new Term("id", "id0"));
      return segments::close;
    }
  }

  /** Loads Parley and Lucene anew, and lists what it is asked for. */
  private static final class Loader extends ClassLoader {
    final List<String> loaded = new ArrayList<>();

    Loader() {
      super(UndeploymentTest.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith("io.parley.") && !name.startsWith("org.apache.lucene.")) {
        return super.loadClass(name, resolve);
      }
      Class<?> known = findLoadedClass(name);
      if (known != null) {
        return known;
      }
      loaded.add(name);
      try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
        if (in == null) {
          throw new ClassNotFoundException(name);
        }
        byte[] bytes = in.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }

  @Test
  void closingAnIndexWithPendingWritesLoadsNoClass() throws Exception {
    Loader loader = new Loader();
    Object application =
        loader.loadClass(Application.class.getName()).getConstructor().newInstance();
    Runnable close = (Runnable) ((Callable<?>) application).call();
    loader.loaded.clear();
    close.run();
    assertEquals(List.of(), loader.loaded);
  }
}
