package io.parley.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.version.MemberVersion;
import io.parley.gossip.ProtocolVersions;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MembersTest {
  @Test
  void aMemberThatHasLeftIsNotTakenForAnOldRelease() throws Exception {
    Member other =
        new MemberImpl.Builder(new Address("127.0.0.1", 1))
            .version(MemberVersion.UNKNOWN)
            .uuid(new UUID(0, 2))
            .attributes(
                Map.of(
                    Members.NODE_ATTRIBUTE,
                    "n2",
                    Members.VERSIONS_ATTRIBUTE,
                    ProtocolVersions.ALL.text()))
            .build();
    Members members = new Members("n1");
    members.update(Set.of(other));
    members.update(Set.of());

    assertEquals(Set.of(), members.others());
    assertEquals(ProtocolVersions.ALL, members.versions("n2"));
  }
}
