package io.parley.persistence.lookup;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.util.Version;

/**
 * Tells whether this release can use the stored {@link Indexes}. Each Lucene commit carries a few
 * strings for that purpose. Indexes that fail the test are built again from the log.
 */
final class IndexFormat {
  /** Raise it when {@link Documents} changes, so that nodes build the indexes again. */
  private static final String FORMAT = "1 ";

  /** The format and a random name, which show that the two indexes belong together. */
  private static final String BUILD = "build";

  /**
   * The other part of the format: the Lucene that wrote the indexes. Its Bloom filters have no
   * stable format, so another version can open them without an error, and then miss most ids.
   */
  private static final String LUCENE = "lucene";

  /** Parley 1.0.0 had this version, and did not record it. */
  private static final String UNRECORDED_LUCENE = "9.12.3";

  private IndexFormat() {}

  /**
   * Returns the name that both indexes share, or a new one if neither was ever committed.
   *
   * @param data the strings of the keys' last commit
   * @throws CorruptIndexException if the indexes must be built again
   */
  static String checkedBuild(Map<String, String> data, PostingIndex identities) throws IOException {
    String build = data.getOrDefault(BUILD, FORMAT + UUID.randomUUID());
    if (!build.startsWith(FORMAT)
        || !Objects.equals(data.get(BUILD), identities.segments().committed().get(BUILD))) {
      throw new CorruptIndexException(
          "it is incomplete, or of another format", Documents.KEYS.index);
    }
    String lucene = data.getOrDefault(LUCENE, UNRECORDED_LUCENE);
    if (!data.isEmpty() && !lucene.equals(Version.LATEST.toString())) {
      throw new CorruptIndexException("it was written by Lucene " + lucene, Documents.KEYS.index);
    }
    return build;
  }

  /** Returns the strings that each commit of either index must carry. */
  static Map<String, String> commitData(String build) {
    return Map.of(BUILD, build, LUCENE, Version.LATEST.toString());
  }
}
