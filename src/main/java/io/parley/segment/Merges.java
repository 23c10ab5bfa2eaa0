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
 * Divides the merges of an index. Small ones run at once in the thread that writes. Others are
 * handed out by {@link #next}, and run beside the writes. Lucene never learns of a merge that
 * nobody is about to run, because closing the index would wait for it.
 */
final class Merges extends FilterMergePolicy {
  private final long maxSegmentBytes;
  long maxInlineBytes = Long.MAX_VALUE;

  /** The segments to rewrite first; null except during {@link #next}. */
  private @Nullable Set<String> wanted;

  private SegmentIndex.@Nullable Work taken;
  private volatile @Nullable Thread merging;

  final MergeScheduler scheduler =
      new MergeScheduler() {
        @Override
        public void merge(MergeSource source, MergeTrigger trigger) throws IOException {
          while (source.hasPendingMerges()) {
            OneMerge merge = source.getNextMerge();
            if (wanted == null) {
              source.merge(merge);
            } else {
              taken = () -> runBesideWrites(source, merge);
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

  SegmentIndex.@Nullable Work next(IndexWriter writer, Set<String> segments) throws IOException {
    wanted = segments;
    try {
      writer.maybeMerge();
      return taken;
    } finally {
      wanted = null;
      taken = null;
    }
  }

  private void runBesideWrites(MergeScheduler.MergeSource source, OneMerge merge)
      throws IOException {
    merging = Thread.currentThread();
    try {
      source.merge(merge);
    } finally {
      merging = null;
    }
  }

  @Override
  public @Nullable MergeSpecification findMerges(
      MergeTrigger trigger, SegmentInfos all, MergeContext context) throws IOException {
    if (Thread.currentThread().equals(merging)) {
      return null;
    }
    List<SegmentCommitInfo> rewritten = new ArrayList<>();
    for (SegmentCommitInfo one : all) {
      if (wanted != null
          && wanted.contains(one.info.name)
          && (rewritten.isEmpty() || bytes(rewritten) + one.sizeInBytes() <= maxSegmentBytes)) {
        rewritten.add(one);
      }
    }
    MergeSpecification chosen = new MergeSpecification();
    if (!rewritten.isEmpty()) {
      chosen.add(new OneMerge(rewritten));
    }
    MergeSpecification usual = super.findMerges(trigger, all, context);
    for (OneMerge merge : usual == null ? List.<OneMerge>of() : usual.merges) {
      if (wanted == null ? bytes(merge.segments) <= maxInlineBytes : chosen.merges.isEmpty()) {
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
