package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.archive.ObjectStore;
import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.archive.store.FolderStore;
import io.parley.archive.store.S3Store;
import io.parley.archive.store.SeaweedFs;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An archive with 1,100 headers, and the bodies of its four whole blocks. */
@NullMarked
class AuditArchiveTest extends AuditFixture {
  private Path archive;
  private SampleLog archived;

  @BeforeEach
  void fillArchive() throws IOException {
    archive = folder.resolve("archive");
    archived = new SampleLog(archive, 1).growTo(1100, "tea");
    for (int block = 0; block < 4; block++) {
      store(block, entry -> entry);
    }
  }

  private Path object(int block) {
    return archive.resolve(Layout.body(archived.entry(256L * block, "tea")));
  }

  private void store(int block, UnaryOperator<Entry> change) throws IOException {
    Files.createDirectories(object(block).getParent());
    Files.write(
        object(block),
        BodyObject.encode(
            LongStream.range(256L * block, 256L * block + 256)
                .mapToObj(i -> archived.entry(i, "tea"))
                .map(change)
                .map(BodyObject.Item::of)
                .toList()));
  }

  private Run auditArchive(Object... options) {
    return audit(archive, "--retry=0s", options);
  }

  @Test
  void checksEveryLogAndCountsBodies() throws IOException {
    new SampleLog(archive, 2).growTo(300, "milk");
    Files.createFile(Files.createDirectory(archive.resolve("notes")).resolve("~draft"));
    Files.createFile(object(0).resolveSibling(".DS_Store"));
    store(
        1,
        entry ->
            entry.sequence() == 300
                ? entry.without(new Absence(Absence.Cause.ERASED, 1, "asked"))
                : entry);
    auditArchive()
        .expect(
            0,
            "bodies: 1023 verified, 1 marked erased, 76 not in the archive",
            "2 of 2 logs verified, 1400 entries checked, 1023 with their bodies");
    auditArchive("--no-bodies").expect(0, " 0 entries checked");
  }

  @Test
  void findsABodyThatWasDamagedSinceTheLastAudit() throws IOException {
    auditArchive().expect(0);
    store(1, entry -> entry.sequence() == 300 ? archived.entry(300, "rum") : entry);
    auditArchive().expect(1, "entry 300 in", "0000000001 does not match its signed header");
    Files.write(object(1), Files.readAllBytes(object(2)));
    auditArchive().expect(1, "entry 512 in", "0000000001 does not match");
    Files.write(object(1), Arrays.copyOf(Files.readAllBytes(object(2)), 999));
    auditArchive().expect(1, "0000000001 is damaged: its checksum is wrong");
    Files.write(object(1), new byte[ObjectStore.MAX_BYTES + 1]);
    auditArchive().expect(1, "0000000001 is larger than");
  }

  @Test
  void tellsAHoleFromExpiry() throws IOException {
    Files.delete(object(1));
    auditArchive()
        .expect(
            3,
            "INCOMPLETE",
            "stream default lacks 256 bodies from entry 256",
            "to 511",
            "0 of 1 logs");
    Files.delete(object(0));
    auditArchive().expect(0, "512 verified, 588 not in the archive");
  }

  @Test
  void tellsLostHeadersFromACut() throws IOException {
    archived.cut(256, 1);
    auditArchive().expect(3, "has bodies before entry 256, but their headers are missing");
    Files.delete(object(0));
    auditArchive().expect(5, "UNCHECKED");
    auditArchive("--partial")
        .expect(0, "entries 0 to 255 are cut", "768 verified", "notes no expiry");
    Path start = Files.writeString(archive.resolve(Layout.start(archived.origin)), "256\n");
    assertFalse(auditArchive().expect(0).out().contains("notes no expiry"));
    archived.cut(512, 1);
    Files.delete(object(1));
    auditArchive().expect(3, "the headers of entries 256 to 511 are missing");
    Files.writeString(start, "2x6");
    auditArchive().expect(1, "start is damaged");
  }

  @Test
  void aHoleThatAnUploadClosesIsNone() throws IOException {
    BodyAudit bodies = new BodyAudit(new ArchiveSource(new FolderStore(archive)), Duration.ZERO);
    Files.delete(object(1));
    List<Runnable> read =
        LongStream.of(0, 256, 512)
            .mapToObj(
                first ->
                    bodies.visit(
                        LongStream.range(first, first + 256)
                            .mapToObj(i -> archived.entry(i, "tea").canonical())
                            .toList()))
            .toList();
    store(1, entry -> entry);
    read.forEach(Runnable::run);
    assertEquals("", bodies.holes());
  }

  @Test
  void checksLargeBodiesInTheirOwnObjects() throws IOException {
    String large = "x".repeat(9000);
    SampleLog other = new SampleLog(archive, 2).growTo(256, large);
    for (Entry entry : List.of(other.entry(0, large), other.entry(2, large))) {
      new FolderStore(archive)
          .put(Layout.body(entry), BodyObject.encode(List.of(BodyObject.Item.of(entry))), null);
    }
    auditArchive().expect(3, "0000000000-001) to 1", "bodies: 2 verified", "1 of 2 logs");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "checkpoint",
        "tile/0/002",
        "tile/entries/002",
        "tile/1/000.p/4",
        "tile/entries/004.p/76"
      })
  void namesAMissingOrDamagedPartOfTheLog(String path) throws IOException {
    byte[] bytes = Files.readAllBytes(archived.folder.resolve(path));
    Files.delete(archived.folder.resolve(path));
    auditArchive()
        .expect(3, path.equals("checkpoint") ? "found no signed log" : path + ": not found");
    archived.write(path, Arrays.copyOf(bytes, 40));
    auditArchive().expect(1, "FAILED", path);
  }

  @Test
  void anArchiveMayLagTheNodesButNotItself() throws IOException {
    log.growTo(2000, "tea");
    new SampleLog(node.folder, 2).growTo(5, "never archived");
    SampleLog other = new SampleLog(archive, 3).growTo(256, "milk");
    auditArchive().expect(0);
    audit(node.url()).expect(0, "2005 entries checked");
    auditArchive().expect(0, "1100 entries, unchanged");
    audit(node.url()).expect(0, "2000 entries, unchanged");
    new SampleLog(archive, 1).growTo(1030, "tea");
    Files.move(other.folder, folder.resolve("lost"));
    auditArchive().expect(4, "BEHIND " + archived.name, "MISSING " + other.name);
  }

  @ParameterizedTest
  @ValueSource(ints = {500, 2000})
  void findsAForkBetweenTheArchiveAndTheNodes(int size) {
    log.growTo(size, "rum");
    audit(size < 1100 ? node.url() : archive).expect(0);
    audit(size < 1100 ? archive : node.url()).expect(1, "CONTRADICTION");
    audit(node.url()).expect(1, "found earlier");
    auditArchive().expect(1, "found earlier");
    auditArchive("--forget", log.name).expect(0);
  }

  @Test
  void refusesOptionsThatDoNotFit() {
    auditArchive("--region=auto").expect(2, "s3://bucket/prefix");
    audit("s3://bucket", "--endpoint", node.url(), "--access-key=id").expect(2, "give both");
  }

  @Test
  @Tag("full")
  void checksABucket() throws Exception {
    new SampleLog(archive, 2).growTo(300, "milk");
    ObjectStore files = new FolderStore(archive);
    try (SeaweedFs server = SeaweedFs.create(folder.resolve("s3"));
        S3Store bucket = new S3Store(server.options("a/b"))) {
      files
          .list("", "", 100)
          .forEach(key -> bucket.put(key, files.get(key).orElseThrow().bytes(), null));
      Path secret =
          Files.writeString(folder.resolve("secret"), "\ufeff" + SeaweedFs.SECRET_KEY + "\r\n");
      Object[] login = {
        "--endpoint",
        server.endpoint(),
        "--access-key",
        SeaweedFs.ACCESS_KEY,
        "--secret-key-file",
        secret,
        "--retry=0s"
      };
      audit(bucket.name(), login)
          .expect(0, "2 of 2 logs verified, 1400 entries checked, 1024 with");
      bucket.delete(Layout.body(archived.entry(256, "tea")));
      audit(bucket.name() + "/", login).expect(3, "lacks 256 bodies", "unchanged");
      audit("s3://" + SeaweedFs.BUCKET, login).expect(3, "found no log in");
      audit("s3://typo", login).expect(3, "the bucket typo does not exist");
      Files.writeString(secret, "typo");
      audit(bucket.name(), login).expect(3, "the secret key does not match");
    }
  }
}
