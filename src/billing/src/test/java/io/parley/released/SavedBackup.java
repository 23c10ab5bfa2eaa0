package io.parley.released;

import io.parley.archive.store.FolderStore;
import io.parley.merkle.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The files in a release's {@code backup-plain.zip} or {@code backup-encrypted.zip}, once it is
 * unpacked. The node was written in stages. The full backup has stage 0, and each later stage is in
 * one increment or more.
 */
@NullMarked
public record SavedBackup(Path folder) {
  /** Its node ran on H2. */
  public static final String PLAIN = "backup-plain.zip";

  /** Its node ran on PostgreSQL. */
  public static final String ENCRYPTED = "backup-encrypted.zip";

  public static final int LAST_STAGE = 3;

  /** The name of a sink's secret. Each stage changes it. */
  public static final String SECRET = "hook";

  public static SavedBackup unpack(Path zip, Path folder) throws IOException {
    Folders.unpack(zip, folder);
    return new SavedBackup(folder);
  }

  /** The secret's content at the end of a stage. */
  public static String secret(int stage) {
    return "the secret of stage " + stage;
  }

  /** The idempotency key of a stage's append. */
  public static String key(int stage) {
    return "stage-" + stage;
  }

  /** The key and hash of each object in an archive. */
  public static List<String> objectsIn(Path archive) throws IOException {
    FolderStore store = new FolderStore(archive);
    List<String> lines = new ArrayList<>();
    for (String key : store.list("", "", 10_000)) {
      lines.add(key + " " + Hash.sha256(store.get(key).orElseThrow().bytes()).hex());
    }
    return lines;
  }

  /** The node's {@code parley.backup.folder}. */
  public Path backups() {
    return folder.resolve("backups");
  }

  /** Only the encrypted backup has one. */
  public Path passphrase() {
    return folder.resolve("passphrase");
  }

  /** The node's responses at the end of a stage. Its time is one up to which the backup reaches. */
  public Path recording(int stage) {
    return folder.resolve("stage-" + stage + ".json");
  }

  /** The {@linkplain #objectsIn objects} of the node's archive at the end of a stage. */
  public Path objects(int stage) {
    return folder.resolve("stage-" + stage + "-archive.txt");
  }

  /** The node's database and archive after the last stage. Only the plain backup has them. */
  public SavedFiles node() {
    return new SavedFiles(folder.resolve("node"));
  }
}
