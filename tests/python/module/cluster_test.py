# SPDX-License-Identifier: Apache-2.0
"""Goal: a client can be tested against cluster failures: a leader that dies, a follower that is cut off, and its return."""
import socket
import struct

import kafka
import pytest

import faultline as fl
from faultline.wiring import Wiring

_PATIENCE_SECONDS = 60


def partition(broker: fl.Broker) -> dict[str, object]:
    """Returns the description of the partition by this broker."""
    admin = kafka.KafkaAdminClient(bootstrap_servers=broker.bootstrap_servers)
    found: dict[str, object] = admin.describe_topics(["orders"])[0]["partitions"][0]
    admin.close()
    return found


def test_acked_records_survive_a_dead_leader_and_a_cut() -> None:
    with fl.cluster(3) as cluster:
        producer = kafka.KafkaProducer(bootstrap_servers=cluster.bootstrap_servers, acks="all")

        def produce() -> int:
            offset: int = producer.send("orders", b"x").get(timeout=_PATIENCE_SECONDS).offset
            return offset

        assert produce() == 0
        leader = partition(cluster[1])["leader_id"]
        cluster[leader].kill()
        assert produce() == 1
        cluster[leader].start()
        now = partition(cluster[leader])["leader_id"]
        assert now != leader

        cluster.cut(leader)
        assert produce() == 2
        assert leader not in partition(cluster[now])["isr_nodes"]
        cluster.heal()
        assert produce() == 3
        producer.close()


def test_controllers_apart_can_die_one_by_one_while_records_go_on() -> None:
    with fl.cluster(2, controllers=3, min_insync_replicas=1, default_replication_factor=2) as cluster:
        assert cluster.bootstrap_servers.count(",") == 1
        producer = kafka.KafkaProducer(bootstrap_servers=cluster.bootstrap_servers, acks="all")
        for offset, controller in enumerate((4, 5, 3)):
            assert producer.send("orders", b"x").get(timeout=_PATIENCE_SECONDS).offset == offset
            cluster[controller].kill()
        assert producer.send("orders", b"x").get(timeout=_PATIENCE_SECONDS).offset == 3
        producer.close()


def test_a_cluster_that_cannot_start_says_why() -> None:
    with pytest.raises(fl.BrokerError, match="min.insync.replicas"):
        fl.cluster(3, min_insync_replicas="all")


def test_who_connects_at_the_very_end_is_let_go_without_a_word(caplog: pytest.LogCaptureFixture) -> None:
    with socket.create_server(("127.0.0.1", 0)) as broker:
        for _ in range(100):
            wiring = Wiring()
            relay = wiring.lead_to(1, broker.getsockname()[1])
            callers = [socket.create_connection(("127.0.0.1", relay)) for _ in range(10)]
            wiring.close()
            for caller in callers:
                caller.close()
    assert caplog.text == ""


def test_brokers_count_errors_on_demand_together() -> None:
    with fl.cluster(2, min_insync_replicas=1) as cluster:
        cluster.fail("Metadata", "disconnect", client="shop")
        for _ in range(3):
            for server in cluster.bootstrap_servers.split(","):
                kafka.KafkaProducer(bootstrap_servers=server, client_id="shop").partitions_for("orders")
        assert [each["client"] for each in cluster.triggered] == ["shop"]
        assert cluster.triggered[0]["api"] == "Metadata"


def answers(broker: fl.Broker) -> bool:
    """Sends one ApiVersions request."""
    with socket.create_connection(("127.0.0.1", broker.port), _PATIENCE_SECONDS) as connection:
        connection.sendall(struct.pack(">ihhih", 14, 18, 0, 1, 4) + b"shop")
        try:
            return bool(connection.recv(1))
        except ConnectionResetError:
            return False


def test_errors_and_failed_requests_outlive_a_broker() -> None:
    with fl.cluster(1) as cluster:
        node = cluster[1]
        with pytest.raises(fl.FaultlineError, match="Prodoce"):
            cluster.fail("Prodoce", "crash")
        node.fail("ApiVersions", "crash")
        assert not answers(node)
        assert [(each["api"], each["broker"]) for each in cluster.triggered] == [("ApiVersions", 1)]
        cluster.fail("ApiVersions", "disconnect", times=2)
        for expected in (False, False, True):
            node.start()
            assert answers(node) == expected
        assert [each["number"] for each in cluster.triggered] == [1, 2, 2]
        assert [each["triggered"] for each in node.errors.all] == [1, 2]
        node.pause()
        cluster.fail("ApiVersions", "disconnect", times=0)
        node.resume()
        assert not answers(node)
        node.errors.clear()
        assert answers(node)
        node.start()
        assert answers(node) and not cluster.triggered


def test_no_unknown_option_is_ignored() -> None:
    for start in (fl.broker, lambda **options: fl.cluster(1, **options)):
        with pytest.raises(fl.BrokerError, match="unknown configuration encrypted"):
            start(encrypted=True)
        with pytest.warns(UserWarning, match="unknown configuration my.own.thing"):
            start(my_own_thing=1).close()
