package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.client.OwnCluster.Answer;
import dev.carabiner.client.OwnCluster.Round;
import dev.carabiner.internal.protocol.ClusterIdentity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The client was given the hosts a, b, c and d, and has met its cluster at a. */
final class OwnClusterTest {
    private static final ClusterIdentity OWN = new ClusterIdentity("shop", Optional.of("1"));
    private static final ClusterIdentity SAME_NAME = new ClusterIdentity("shop", Optional.of("2"));
    private static final ClusterIdentity OTHER_NAME = new ClusterIdentity("bank", Optional.of("3"));

    private final OwnCluster own = new OwnCluster(
            Stream.of("a", "b", "c", "d").map(OwnClusterTest::address).toList());

    private static Address address(String host) {
        return Address.parse(Address.uri("http://" + host + ":8080"));
    }

    private static Answer at(String host, ClusterIdentity cluster) {
        return new Answer(address(host), "10.0.0." + (host.charAt(0) - 'a' + 1), cluster);
    }

    private static Round round(boolean anySilent, Answer... answers) {
        Map<Address, List<String>> ips = Stream.of(answers)
                .collect(Collectors.groupingBy(Answer::address, Collectors.mapping(Answer::ip, Collectors.toList())));
        return new Round(List.of(answers), ips, anySilent);
    }

    /** Whether the client follows the cluster of the first answer, if the other addresses refuse. */
    private boolean follows(Answer... answers) {
        return own.follows(answers[0].cluster(), false, round(false, answers), 0);
    }

    @BeforeEach
    void meet() {
        own.keepTo(at("a", OWN));
    }

    @Test
    void follows_whereMostGivenAddressesLead_underAnyName() {
        assertThat(follows(at("b", OTHER_NAME), at("c", OTHER_NAME), at("d", OTHER_NAME)))
                .isTrue();
        assertThat(follows(at("b", OTHER_NAME), at("c", OTHER_NAME), at("d", SAME_NAME)))
                .isFalse();
    }

    @Test
    void follows_countsNeitherDiscoveredAddresses_norEachIpAddressOfAName() {
        own.addFamiliar(List.of(address("e")));
        Answer sibling = new Answer(address("b"), "10.0.1.2", SAME_NAME);

        assertThat(follows(at("b", SAME_NAME), sibling, at("c", SAME_NAME), at("e", SAME_NAME)))
                .isFalse();
    }

    @Test
    void name_leadsElsewhere_onlyWithMostOfItsIpAddressesOfOneVersion() {
        Answer one = at("a", OTHER_NAME);
        Answer two = new Answer(address("a"), "10.0.1.1", OTHER_NAME);

        assertThat(leads(List.of(one), one.ip(), two.ip())).isFalse();
        assertThat(leads(List.of(one, two), one.ip(), two.ip(), "10.0.2.1")).isTrue();
        assertThat(leads(List.of(one), one.ip(), "::1")).isTrue();
    }

    private static boolean leads(List<Answer> answers, String... ips) {
        return new Round(answers, Map.of(address("a"), List.of(ips)), false).leads(address("a"), OTHER_NAME);
    }

    @Test
    void follows_whileTheOwnClusterAnswersAnywhere_never() {
        Round round = round(false, at("a", SAME_NAME), at("b", SAME_NAME), at("c", SAME_NAME), at("e", OWN));

        assertThat(own.follows(SAME_NAME, true, round, 0)).isFalse();
    }

    @Test
    void follows_theSameNameAtAFamiliarAddress() {
        own.addFamiliar(List.of(address("b"), address("10.0.0.3")));

        assertThat(Stream.of("a", "b", "c")).allMatch(host -> follows(at(host, SAME_NAME)));
        assertThat(follows(at("d", SAME_NAME))).isFalse();
        assertThat(follows(at("a", OTHER_NAME))).isFalse();
    }

    @Test
    void follows_aFamiliarAddressBesideASilentOne_onlyAfterAMinute() {
        Round round = round(true, at("a", SAME_NAME));
        assertThat(own.addStranger(at("a", SAME_NAME), 7)).isTrue();
        assertThat(own.addStranger(at("a", SAME_NAME), 8)).isFalse();

        assertThat(own.follows(SAME_NAME, false, round, 60_000_000_006L)).isFalse();
        assertThat(own.follows(SAME_NAME, false, round, 60_000_000_007L)).isTrue();
    }

    @Test
    void follows_aMemberThatServedTheOwnCluster_atAnyAddressAtOnce() {
        assertThat(own.follows(SAME_NAME, true, round(true, at("e", SAME_NAME)), 0))
                .isTrue();
    }

    @Test
    void address_thatLedElsewhereWhileTheOwnClusterRan_isNoLongerFamiliar() {
        assertThat(own.addStranger(at("a", SAME_NAME), 0)).isTrue();
        own.keepTo(at("b", OWN));

        assertThat(follows(at("a", SAME_NAME))).isFalse();
        assertThat(own.wrongAddress()).isEmpty();
    }

    @Test
    void keepTo_anotherCluster_forgetsTheAddressesOfTheOldOne() {
        own.keepTo(at("b", SAME_NAME));

        assertThat(own.identity()).contains(SAME_NAME);
        assertThat(follows(at("a", OWN))).isFalse();
    }

    @Test
    void memberWithoutAnId_isJudgedByItsName_andErasesNoId() {
        assertThat(own.isAnother(OTHER_NAME.withoutId())).isTrue();
        assertThat(own.isAnother(OWN.withoutId())).isFalse();

        own.keepTo(at("b", OWN.withoutId()));

        assertThat(own.identity()).contains(OWN);
    }

    @Test
    void firstId_afterAnUpgrade_isKept() {
        OwnCluster old = new OwnCluster(List.of(address("a")));
        old.keepTo(at("a", OWN.withoutId()));
        old.keepTo(at("a", OWN));

        assertThat(old.isAnother(SAME_NAME)).isTrue();
    }

    @Test
    void familiarAddresses_areBounded() {
        own.addFamiliar(
                IntStream.range(0, 256).mapToObj(i -> address("pod-" + i)).toList());

        assertThat(follows(at("a", SAME_NAME))).isFalse();
    }
}
