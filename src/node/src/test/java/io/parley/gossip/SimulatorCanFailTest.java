package io.parley.gossip;

import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.NodeHeader;
import io.parley.gossip.internal.cluster.MissingWrites;
import io.parley.gossip.internal.cluster.Stability;
import io.parley.gossip.internal.head.HeadSigner;
import io.parley.gossip.internal.receive.Reconciliation;
import io.parley.gossip.internal.recovery.HeldPages;
import io.parley.group.Progress;
import io.parley.it.Tier;
import io.parley.replica.BriefDigest;
import io.parley.replica.CheckpointCells;
import io.parley.replica.Delta;
import io.parley.replica.HeaderCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.Replica;
import io.parley.replica.Store;
import io.parley.replica.internal.lane.OpenLanes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Breaks the core in known ways. The simulator must detect and name each fault. The default tier
 * has at least one fault for each kind of world.
 */
class SimulatorCanFailTest {
  private static final int SEEDS = 500;
  private static final String TAKE_BACK = "io.parley.replica.internal.lane.TakeBack";

  private final BrokenCore core = new BrokenCore();

  @Test
  void aMergeThatIgnoresTiesIsNoticed() throws Exception {
    core.replace(RegisterCell.class, "replaces", Breakages.TiesIgnored.class);
    assertNoticed("I3/I4 register", 7);
  }

  @Test
  void aDeltaWithAGapThatIsAcceptedIsNoticed() throws Exception {
    core.returns(Delta.class, "joins", true).returns(HeldPages.class, "hasAll", true);
    assertNoticed("I2|I3|I10");
  }

  @Test
  @Tag(Tier.FULL)
  void aVersionThatIsIssuedAgainAfterACrashIsNoticed() throws Exception {
    core.replace(Store.Contents.class, "states", Breakages.OwnOriginForgotten.class);
    assertNoticed("I1", 2);
  }

  @Test
  @Tag(Tier.FULL)
  void aVersionThatIsIssuedAgainAfterAnAmbiguousCommitIsNoticed() throws Exception {
    core.replace(Committer.class, "abandon", Breakages.DoubtForgotten.class);
    assertNoticed("I1", 9);
  }

  @Test
  void aPushBeforeItsCommitIsNoticed() throws Exception {
    core.replace(Committer.class, "commit", Breakages.PushedTooSoon.class);
    assertNoticed("I1");
  }

  @Test
  @Tag(Tier.FULL)
  void aDigestInBriefThatIsTakenForWhatItIsNotIsNoticed() throws Exception {
    core.replace(BriefDigest.class, "inFull", Breakages.OthersTakenForEqual.class);
    assertNoticed("takes .* to have|I14", 13);
  }

  @Test
  @Tag(Tier.FULL)
  void aHeaderThatCountsAfterItsDeadlineIsNoticed() throws Exception {
    core.replace(Checkpoint.class, "counts", Breakages.DeadlineIgnored.class);
    assertNoticed("checkpoint .* without .*, want", 10);
  }

  @Test
  @Tag(Tier.FULL)
  void anOpeningThatIsTheFirstBecauseItArrivedFirstIsNoticed() throws Exception {
    core.replace(Checkpoint.class, "openings", Breakages.FirstOpeningToArrive.class);
    assertNoticed("ms: (checkpoint|opening of)", 6);
  }

  @Test
  @Tag(Tier.FULL)
  void aHeaderThatIsTheFirstBecauseItArrivedFirstIsNoticed() throws Exception {
    core.replace(Checkpoint.class, "sorted", Breakages.OrderOfArrival.class);
    assertNoticed("submission of .* refused as CONFLICT", 271);
  }

  @Test
  @Tag(Tier.FULL)
  void aSecondHeaderThatDiffersAndIsPassedOverIsNoticed() throws Exception {
    core.returns(HeaderCell.class, "agrees", true);
    assertNoticed("want CONFLICTED", 7);
  }

  @Test
  @Tag(Tier.FULL)
  void anAbortThatEndsWhatWasCompleteIsNoticed() throws Exception {
    core.replace(Checkpoint.class, "status", Breakages.AbortAfterCompletion.class);
    assertNoticed("is ABORTED without \\[\\], want COMPLETE", 190);
  }

  @Test
  @Tag(Tier.FULL)
  void aCombinedRootThatDoesNotBindTheNodesNamesIsNoticed() throws Exception {
    core.replace(NodeHeader.class, "canonical", Breakages.NamelessHeaders.class);
    assertNoticed("combined root");
  }

  @Test
  @Tag(Tier.FULL)
  void aRemovalThatLetsInWhatComesLateIsNoticed() throws Exception {
    core.returns(CheckpointCells.class, "covered", false);
    assertNoticed("I2/I3 checkpoints", 26);
  }

  @Test
  @Tag(Tier.FULL)
  void checkpointsThatARestartForgetsAreNoticed() throws Exception {
    core.replace(Replica.class, "restored", Breakages.CheckpointsForgotten.class);
    assertNoticed("I1", 8);
  }

  @Test
  @Tag(Tier.FULL)
  void aSubmissionBehindTheLastCompleteOneThatIsGrantedIsNoticed() throws Exception {
    core.returns(Class.forName("io.parley.checkpoint.SubmissionChecks"), "floor", 0L);
    assertNoticed("want STALE", 88);
  }

  @Test
  @Tag(Tier.FULL)
  void aLevelThatCountsANodeWithoutTheWriteIsNoticed() throws Exception {
    core.returns(Confirmed.class, "holds", true);
    assertNoticed("I14");
  }

  @Test
  @Tag(Tier.FULL)
  void aPageThatShowsPartOfACommitIsNoticed() throws Exception {
    core.returns(PageRun.class, "awaitsPage", false);
    assertNoticed("I13", 40);
  }

  @Test
  @Tag(Tier.FULL)
  void aFeedInWhichTheCopyThatSortsFirstWinsIsNoticed() throws Exception {
    core.replace(
        Class.forName("io.parley.replica.internal.feed.FeedDuplicates"),
        "precedes",
        Breakages.FirstCopyWins.class);
    assertNoticed(StreamWorld.class, "I15 delivered twice", 0);
  }

  @Test
  void aFeedThatIgnoresBeingBehindIsNoticed() throws Exception {
    core.returns(MissingWrites.class, "isLost", true);
    assertNoticed(StreamWorld.class, "I15 delivered twice", 0);
  }

  @Test
  @Tag(Tier.FULL)
  void aFeedThatWaitsForLostWritesIsNoticed() throws Exception {
    core.returns(MissingWrites.class, "isLost", false);
    assertNoticed(StreamWorld.class, "stays behind", 1);
  }

  @Test
  @Tag(Tier.FULL)
  void anIdThatExpiresBeforeItsCopiesArriveIsNoticed() throws Exception {
    core.replace(Stability.class, "reported", Breakages.StableTooSoon.class);
    assertNoticed(StreamWorld.class, "I15 (delivered twice|conflict)", 104);
  }

  @Test
  void aStateThatIsStoredWithoutItsCursorIsNoticed() throws Exception {
    core.replace(Progress.class, "cursorToStore", Breakages.StateWithoutCursor.class);
    assertNoticed(ProcessorWorld.class, "I16 the state does not reflect", 0);
  }

  @Test
  @Tag(Tier.FULL)
  void aCursorThatMergesApartFromItsStateIsNoticed() throws Exception {
    core.replace(Progress.class, "cursorToStore", Breakages.CursorMergedApart.class);
    assertNoticed(ProcessorWorld.class, "I16 the state does not reflect", 0);
  }

  @Test
  @Tag(Tier.FULL)
  void membersThatKeepEachOtherBusyAreNoticed() throws Exception {
    core.returns(Progress.class, "passesEntries", true);
    assertNoticed(ProcessorWorld.class, "idle group keeps writing", 0);
  }

  @Test
  void aHeadOverEntriesThatAreNotOnDiskIsNoticed() throws Exception {
    core.replace(HeadSigner.class, "force", Breakages.NeverForces.class);
    assertNoticed(HeadWorld.class, "I17 .* contradicts", 11);
  }

  @Test
  void droppingWhatIsNotStableIsNoticed() throws Exception {
    core.replace(RetentionPeers.class, "stable", Breakages.StableAlone.class);
    assertNoticed(RetentionWorld.class, "I2[01] .* lacks", 0);
  }

  @Test
  @Tag(Tier.FULL)
  void aDeletedValueThatSurvivesAtAReturningNodeIsNoticed() throws Exception {
    core.replace(Reconciliation.class, "reconcile", Breakages.NothingReconciled.class);
    assertNoticed(RetentionWorld.class, "not equal|equal false|I20", 3);
  }

  @Test
  @Tag(Tier.FULL)
  void aWithheldBodyThatIsAcceptedIsNoticed() throws Exception {
    core.returns(MissingBodies.class, "settle", true);
    assertNoticed(RetentionWorld.class, "I19 .* without a record", 9);
  }

  @Test
  @Tag(Tier.FULL)
  void aBodyThatIsDroppedWithoutAnUploadIsNoticed() throws Exception {
    core.omits(Class.forName("io.parley.archive.BodyUpload"), "ensure");
    assertNoticed(ArchiveWorld.class, "I22 a node has dropped", 9);
  }

  @Test
  void aCheckpointWithoutItsTilesIsNoticed() throws Exception {
    core.omits(Class.forName("io.parley.archive.HeaderUpload"), "tile");
    assertNoticed(ArchiveWorld.class, "I22 the checkpoint needs", 9);
  }

  @Test
  @Tag(Tier.FULL)
  void aFeedThatSkipsTheArchiveIsNoticed() throws Exception {
    core.returns(Class.forName("io.parley.archive.ArchiveIndex"), "unindexed", 0L);
    assertNoticed(ArchiveWorld.class, "I22 skipped", 9);
  }

  @Test
  @Tag(Tier.FULL)
  void anErasureThatMissesTheArchiveIsNoticed() throws Exception {
    core.omits(Class.forName("io.parley.archive.ErasureSweep"), "erase");
    assertNoticed(ArchiveWorld.class, "keeps the erased|counts as applied, but not to", 9);
  }

  @Test
  void anAddThatIsNotTakenBackIsNoticed() throws Exception {
    core.omits(Class.forName(TAKE_BACK), "correctCounters");
    assertNoticed(FailoverWorld.class, "I32 counter", 0);
  }

  @Test
  @Tag(Tier.FULL)
  void aTakeBackThatOverlooksAResetIsNoticed() throws Exception {
    core.returns(Class.forName(TAKE_BACK), "isCounted", true);
    assertNoticed(FailoverWorld.class, "I32 counter", 0);
  }

  @Test
  @Tag(Tier.FULL)
  void aValueThatIsNotTakenBackIsNoticed() throws Exception {
    core.omits(Class.forName(TAKE_BACK), "remove");
    assertNoticed(FailoverWorld.class, "I32 element", 0);
  }

  @Test
  @Tag(Tier.FULL)
  void aRaiseThatOutlivesItsResetIsNoticed() throws Exception {
    core.omits(Class.forName(TAKE_BACK), "resetRaise");
    assertNoticed(FailoverWorld.class, "I32 maximum", 264);
  }

  @Test
  @Tag(Tier.FULL)
  void aFailoverThatIsStampedBeforeTheFirstDeadlineIsNoticed() throws Exception {
    core.omits(Class.forName("io.parley.replica.BatchLanes"), "stampAfter");
    assertNoticed(FailoverWorld.class, "I32 an attempt can undo", 0);
  }

  @Test
  @Tag(Tier.FULL)
  void marksThatEndBeforeTheyAreStableAreNoticed() throws Exception {
    core.returns(OpenLanes.class, "isStable", true).returns(OpenLanes.class, "isClosed", true);
    assertNoticed(FailoverWorld.class, "I32 (counter|element|maximum)", 0);
  }

  private void assertNoticed(String violation) throws Exception {
    assertNoticed(violation, 0);
  }

  /**
   * @param first the first seed: some breakages show in few worlds
   */
  private void assertNoticed(String violation, int first) throws Exception {
    assertNoticed(SimulatedWorld.class, violation, first);
  }

  private void assertNoticed(Class<?> world, String violation, int first) throws Exception {
    core.assertNoticed(world, first, SEEDS, violation);
  }
}
