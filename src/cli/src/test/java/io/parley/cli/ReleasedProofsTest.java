package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.released.Released;
import io.parley.released.SavedFiles;
import io.parley.released.SavedSites;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies the receipts and audits the archives that releases wrote. */
@NullMarked
class ReleasedProofsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withViews")
  void aCustomersFilesVerify(Released release) throws IOException {
    SavedFiles saved = SavedFiles.unpack(release.file("h2.zip"), folder);
    Run.of("verify", saved.customerFile(1), "--policy", saved.policy())
        .expect(0, "final", "tokens = 6.5", "users = 2", "added up   yes");
    Run.of("verify", saved.customerFile(2), "--policy", saved.policy())
        .expect(0, "final", "tokens = 50", "users = 1", "added up   yes");
    if (Released.withCorrections().contains(release)) {
      Run.of("verify", saved.creditFile(), "--policy", saved.policy())
          .expect(0, "final", "total = -72.00", "added up   yes");
    }
    if (Released.withTraces().contains(release)) {
      Run.of("verify", saved.correctionsFile(), "--policy", saved.policy())
          .expect(0, "final", "total = -72.00", "added up   yes");
      Run.of("verify", saved.totalsFile(), "--policy", saved.policy())
          .expect(0, "final", "total = -72.00", "signed totals alone");
    }
  }

  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withSites")
  void aStatementAndItsSupplementRecomputeFromTheArchive(Released release) throws IOException {
    SavedFiles saved = SavedSites.unpack(release, folder).headquarters();
    Object[] policy = {"--policy", saved.policyWithoutWitnesses()};
    Run.of("recompute", saved.archive(), "sales", "2020-01-05", policy, "--accept=other-site")
        .expect(
            0,
            "3 of its 3 entries; every line and the summary match",
            "1 of its 1 entry; every line and the summary match");
  }

  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withTraces")
  void theArchivedManifestsProveAPeriodComplete(Released release) throws IOException {
    SavedFiles saved = SavedSites.unpack(release, folder).headquarters();
    Object[] options = {"--policy", saved.policyWithSites(), "--require-complete"};
    Run.of("recompute", saved.archive(), "sales", "2020-01-05", options, "--partial")
        .expect(0, "site berlin: its manifests", "list 4 entries");
    Run.of("recompute", saved.archive(), "sales", "2020-01-05", options)
        .expect(0, "ok statement 1");
  }

  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withCommandLine")
  void aReceiptVerifies(Released release) throws IOException {
    SavedFiles saved = SavedFiles.unpack(release.file("h2.zip"), folder);
    Run.of("verify", saved.receipt(), "--policy", saved.policy())
        .expect(0, "proved: entry 400 of parley/n1~", "history", "customer-1", "parley/witness/n2");
  }

  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withCommandLine")
  void theAuditOfAnArchiveContinuesFromItsState(Released release) throws IOException {
    SavedFiles saved = SavedFiles.unpack(release.file("h2.zip"), folder);
    Run audit =
        Run.of(
                "audit",
                saved.archive(),
                "--policy",
                saved.policyWithoutWitnesses(),
                "--state",
                saved.auditState())
            .expect(0, "2 of 2 logs verified", "822 with their bodies", "1 marked erased");
    assertFalse(audit.out().contains("read from"), audit.out());
  }
}
