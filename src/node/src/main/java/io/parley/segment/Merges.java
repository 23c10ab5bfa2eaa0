package io.parley.segment;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeScheduler;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;
import org.jspecify.annotations.Nullable;

/**
 * A Lucene merge policy and scheduler that need no thread of their own. Merges up to {@link
 * #maxInlineBytes} run at once in the thread that writes. Larger ones are handed out by {@link
 * #next}, for another thread to run beside the writes.
 *
 * <p>The policy proposes a large merge only during {@code next}. Lucene thus never registers a
 * merge that nobody is about to run, for which closing the index would wait.
 */
final class Merges extends FilterMergePolicy {
  private final long maxSegmentBytes;
  long maxInlineBytes = Long.MAX_VALUE;

  /** The segments to rewrite first; null except during {@link #next}. */
  private @Nullable Set<String> segmentsToRewrite;

  private SegmentIndex.@Nullable Work handedOut;

  /**
   * The thread that runs a handed-out merge. Lucene asks for further merges when one ends, and that
   * thread must get none, because only the writing thread may run or hand them out.
   */
  private volatile @Nullable Thread mergingThread;

  final MergeScheduler scheduler =
      new MergeScheduler() {
        @Override
        public void merge(MergeSource source, MergeTrigger trigger) throws IOException {
          while (source.hasPendingMerges()) {
            OneMerge merge = source.getNextMerge();
            if (segmentsToRewrite == null) {
              source.merge(merge);
            } else {
              handedOut = () -> runBesideWrites(source, merge);
            }
          }
        }

        @Override
        public void close() {}
      };

  Merges(MergePolicy policy, long maxSegmentBytes) {
    super(policy);
    this.maxSegmentBytes = maxSegmentBytes;
  }

  /**
   * Returns a merge that rewrites some of these segments, or else any merge that is due, or null.
   * The caller must run it.
   */
  SegmentIndex.@Nullable Work next(IndexWriter writer, Set<String> segments) throws IOException {
    segmentsToRewrite = segments;
    try {
      writer.maybeMerge();
      return handedOut;
    } finally {
      segmentsToRewrite = null;
      handedOut = null;
    }
  }

  private void runBesideWrites(MergeScheduler.MergeSource source, OneMerge merge)
      throws IOException {
    mergingThread = Thread.currentThread();
    try {
      source.merge(merge);
    } finally {
      mergingThread = null;
    }
  }

  @Override
  public @Nullable MergeSpecification findMerges(
      MergeTrigger trigger, SegmentInfos all, MergeContext context) throws IOException {
    if (Thread.currentThread().equals(mergingThread)) {
      return null;
    }
    List<SegmentCommitInfo> rewritten = new ArrayList<>();
    for (SegmentCommitInfo one : all) {
      if (segmentsToRewrite != null
          && segmentsToRewrite.contains(one.info.name)
          && (rewritten.isEmpty() || bytes(rewritten) + one.sizeInBytes() <= maxSegmentBytes)) {
        rewritten.add(one);
      }
    }
    MergeSpecification chosen = new MergeSpecification();
    if (!rewritten.isEmpty()) {
      chosen.add(new OneMerge(rewritten));
    }
    MergeSpecification usual = super.findMerges(trigger, all, context);
    // Outside next(), take all merges that are small enough to run inline. During next(), take one
    // of any size, unless a rewrite is already chosen, because only one can be handed out.
    for (OneMerge merge : usual == null ? List.<OneMerge>of() : usual.merges) {
      if (segmentsToRewrite == null
          ? bytes(merge.segments) <= maxInlineBytes
          : chosen.merges.isEmpty()) {
        chosen.add(merge);
      }
    }
    return chosen.merges.isEmpty() ? null : chosen;
  }

  private static long bytes(List<SegmentCommitInfo> segments) throws IOException {
    long bytes = 0;
    for (SegmentCommitInfo one : segments) {
      bytes += one.sizeInBytes();
    }
    return bytes;
  }
}
