# SPDX-License-Identifier: Apache-2.0
"""A cluster of several brokers, to test how a client copes when some of them fail."""
import contextlib
import io
import random
import socket
import struct
import time
from types import TracebackType
from typing import Any, Self

from faultline import queries
from faultline.broker import START_SECONDS, Broker, BrokerError, as_properties, warn_of_unknown_settings
from faultline.cluster_errors import NodeErrors, SharedCounts
from faultline.errors import Errors
from faultline.program import need_native
from faultline.security import Keys
from faultline.wiring import Wiring

# Kafka's defaults for three brokers, except that a dead broker is detected after two seconds instead of nine.
_CONFIGS = {"min_insync_replicas": 2, "broker_session_timeout_ms": 2000,
            "broker_heartbeat_interval_ms": 300, "replica_lag_time_max_ms": 3000}

_METADATA_SECONDS = 2.0


class Cluster:
    """Created by cluster(). cluster[2] is the broker with node id 2. Each can be killed, paused and restarted by itself."""

    def __init__(self, *, security: str = "PLAINTEXT") -> None:
        self._protocol = security
        self._keys = Keys(security) if security != "PLAINTEXT" else None
        self._nodes: dict[int, _Node] = {}
        self._brokers: list[Broker] = []  # the nodes that serve clients
        self._inner_ports: dict[int, int] = {}  # where they serve other brokers, without TLS or a login
        self._wiring = Wiring()
        self._counts = SharedCounts()

    @property
    def bootstrap_servers(self) -> str:
        return ",".join(broker.bootstrap_servers for broker in self._brokers)

    @property
    def librdkafka_settings(self) -> dict[str, str]:
        """Everything a confluent-kafka client needs to connect, as a user with all permissions."""
        settings = self._keys.librdkafka_settings() if self._keys else {}
        return settings | {"bootstrap.servers": self.bootstrap_servers}

    @property
    def kafka_python_settings(self) -> dict[str, str]:
        """The client settings for kafka-python: KafkaProducer(**cluster.kafka_python_settings)."""
        settings = self._keys.kafka_python_settings() if self._keys else {}
        return settings | {"bootstrap_servers": self.bootstrap_servers}

    def __getitem__(self, node: int) -> Broker:
        return self._nodes[node]

    def leader(self, topic: str, partition: int = 0) -> Broker:
        """Returns the broker that leads this partition. After a failure, waits for the new leader."""
        until = time.monotonic() + START_SECONDS
        while time.monotonic() < until:
            for port in self._inner_ports.values():
                with contextlib.suppress(OSError, EOFError):  # it is down
                    leader = _leader_known_to(port, topic, partition)
                    if leader in self._inner_ports and _answers(self._inner_ports[leader]):
                        return self[leader]
            time.sleep(0.02)
        raise BrokerError(f"{topic}-{partition} has no leader")

    def fail(self, api: str, error: str, **options: Any) -> None:
        """Like Broker.fail(), but for requests to any broker: cluster.fail("EndTxn", "lose_response") fails one of them."""
        slot = next(self._counts.slots)
        for broker in self._brokers:
            broker.fail(api, error, shared=slot, **options)

    @property
    def triggered(self) -> list[dict[str, Any]]:
        """The requests that failed on demand, in order, also at brokers that have died since."""
        return [found for each in self._counts.triggered() for found in self._nodes[each["broker"]].errors.select([each])]

    def wait_for_records(self, topic: str, count: int, *, timeout: float = queries.WAIT_SECONDS) -> None:
        """See Broker.wait_for_records(). Brokers may fail meanwhile."""
        self[1].wait_for_records(topic, count, timeout=timeout)

    def wait_for_group(self, group: str, topic: str, *, timeout: float = queries.WAIT_SECONDS) -> None:
        """See Broker.wait_for_group(). Brokers may fail meanwhile."""
        self[1].wait_for_group(group, topic, timeout=timeout)

    def cut(self, *nodes: int) -> None:
        """Cuts the network between these brokers and the others. Clients still reach all of them."""
        self._wiring.cut(*nodes)

    def heal(self) -> None:
        self._wiring.cut()

    def start(self, count: int, controllers: int, configs: dict[str, object]) -> None:
        nodes = range(1, count + controllers + 1)
        configs = {"default_replication_factor": min(count, 3), "faultline.control.shared": self._counts.file.name, **_CONFIGS,
                   "listener_security_protocol_map": f"BROKERS:PLAINTEXT,{self._protocol}:{self._protocol},CONTROLLER:PLAINTEXT",
                   **(self._keys.broker_settings() if self._keys else {}), **configs}
        if self._protocol.startswith("SASL_"):  # nodes reach each other without a login
            configs["super.users"] = f"{configs.pop('super_users', configs['super.users'])};User:ANONYMOUS"
        ports = iter(_free_ports(3 * len(nodes)))
        for_brokers, for_clients, for_controllers = ({node: next(ports) for node in nodes} for _ in range(3))
        voting = nodes[count:] or nodes
        voters = ",".join(f"{node}@127.0.0.1:{self._wiring.lead_to(node, for_controllers[node])}" for node in voting)
        for node in nodes:
            roles: list[str] = []
            listeners: list[str] = []
            places: dict[str, str] = {}
            if node <= count:
                clients = f"{self._protocol}://127.0.0.1:{for_clients[node]}"
                self._inner_ports[node] = for_brokers[node]
                roles.append("broker")
                listeners += [f"BROKERS://127.0.0.1:{for_brokers[node]}", clients]
                behind_relay = self._wiring.lead_to(node, for_brokers[node])
                places["advertised_listeners"] = f"BROKERS://127.0.0.1:{behind_relay},{clients}"
            if node in voting:
                roles.append("controller")
                listeners.append(f"CONTROLLER://127.0.0.1:{for_controllers[node]}")
            places |= {"process_roles": ",".join(roles), "listeners": ",".join(listeners)}
            own = {name: value for name, value in configs.items() if node <= count or not name.endswith(".jaas.config")}  # only brokers have logins
            options = as_properties({**own, **places, "node_id": node, "controller_quorum_voters": voters})
            self._nodes[node] = _Node(self, node, *options, port=for_clients[node] if node <= count else for_controllers[node])
            self._nodes[node].format()
        self._brokers = [self._nodes[node] for node in nodes[:count]]
        for started in self._nodes.values():
            started.launch()
        for started in self._nodes.values():
            started.wait_until_ready()
        # A client that knows only one broker is stuck if that broker dies.
        until = time.monotonic() + START_SECONDS
        while any(_brokers_known_to(port) < count for port in self._inner_ports.values()):
            if time.monotonic() > until:
                raise BrokerError(f"the brokers could not find each other:\n{self[1].log}")
            time.sleep(0.01)

    def close(self) -> None:
        for node in self._nodes.values():
            node.close()
        self._wiring.close()
        self._counts.file.close()
        if self._keys:
            self._keys.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        self.close()


class _Node(Broker):
    """A node of a cluster, which has the cluster's keys, errors and topics."""

    errors: NodeErrors

    def __init__(self, owner: Cluster, node: int, *options: str, port: int) -> None:
        super().__init__(*options, port=port)
        self._cluster = owner
        self.errors = NodeErrors(node, owner._counts)

    @property
    def librdkafka_settings(self) -> dict[str, str]:
        return self._cluster.librdkafka_settings | super().librdkafka_settings

    @property
    def kafka_python_settings(self) -> dict[str, str]:
        return self._cluster.kafka_python_settings | super().kafka_python_settings

    def pause(self) -> None:
        super().pause()
        self.errors.set_reachable(False)

    def resume(self) -> None:
        super().resume()
        self.errors.set_reachable(True)

    def _attach(self, errors: Errors) -> None:
        self.errors.attach(errors)

    def _end(self, *, is_clean: bool) -> None:
        super()._end(is_clean=is_clean)
        self.errors.set_reachable(False)

    def _wait(self, timeout: float, **goal: Any) -> None:
        queries.wait([f"127.0.0.1:{port}" for port in self._cluster._inner_ports.values()], timeout, **goal)


def cluster(count: int = 3, *, controllers: int = 0, security: str = "PLAINTEXT", **configs: object) -> Cluster:
    """Starts brokers that replicate to each other. `security` and `configs` are as for broker(). `controllers` is the number
    of dedicated controllers; their node ids follow those of the brokers. With none, the brokers are controllers, too."""
    need_native("fl.cluster()")
    started = Cluster(security=security)
    try:
        started.start(count, controllers, configs)
        warn_of_unknown_settings(started[1])
    except BaseException:
        started.close()
        raise
    return started


def _brokers_known_to(port: int) -> int:
    """The number of brokers in the response to a Metadata request for no topics."""
    return int.from_bytes(_metadata(port).read(4))


def _leader_known_to(port: int, topic: str, partition: int) -> int:
    """The node id of the leader, or -1."""
    response = _metadata(port, topic)

    def number(size: int) -> int:
        return int.from_bytes(response.read(size), signed=True)

    for _ in range(number(4)):  # brokers: node id, host, port, rack
        number(4)
        response.read(number(2))
        number(4)
        response.read(max(number(2), 0))
    number(4)  # the controller
    for _ in range(number(4)):  # topics: error, name, whether it is internal
        number(2)
        response.read(number(2))
        number(1)
        for _ in range(number(4)):  # partitions: error, number, leader, replicas, replicas in sync
            number(2)
            found, leader = number(4), number(4)
            response.read(4 * number(4))
            response.read(4 * number(4))
            if found == partition:
                return leader
    return -1


def _metadata(port: int, *topics: str) -> io.BytesIO:
    """Sends a Metadata 1 request as another node, whose requests never fail on demand. Returns the response after its header."""
    names = b"".join(struct.pack(">h", len(topic.encode())) + topic.encode() for topic in topics)
    client = b"broker-0"
    request = struct.pack(">hhih", 3, 1, 0, len(client)) + client + struct.pack(">i", len(topics)) + names
    with socket.create_connection(("127.0.0.1", port), timeout=_METADATA_SECONDS) as connection:
        connection.sendall(struct.pack(">i", len(request)) + request)
        size = int.from_bytes(connection.recv(4, socket.MSG_WAITALL))
        return io.BytesIO(connection.recv(size, socket.MSG_WAITALL)[4:])


def _answers(port: int) -> bool:
    try:
        return bool(_metadata(port).getvalue())
    except OSError:
        return False


def _free_ports(count: int) -> list[int]:
    """Picks ports below the system's ephemeral range, so that no outgoing connection takes one before a broker does."""
    free: list[int] = []
    while len(free) < count:
        port = random.randrange(20_000, 32_000)
        with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", port)):
            free += [port] if port not in free else []
    return free
