// SPDX-License-Identifier: Apache-2.0
// Answers the questions on its input with Kafka's own classes. README.md describes them.
import java.io.*;
import java.util.*;
import java.util.stream.*;
import kafka.server.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.utils.*;
import org.apache.kafka.coordinator.group.api.assignor.*;
import org.apache.kafka.coordinator.group.assignor.SimpleAssignor;
import org.apache.kafka.coordinator.group.assignor.UniformAssignor;
import org.apache.kafka.coordinator.group.modern.*;
import org.apache.kafka.metadata.placement.*;
import org.apache.kafka.server.network.BrokerEndPoint;
import org.apache.kafka.storage.internals.log.LogConfig;

public class Answers {
  public static void main(String[] arguments) throws Exception {
    for (String line : new BufferedReader(new InputStreamReader(System.in)).lines().toList()) {
      String[] words = line.split(" ");
      switch (words[0]) {
        case "place" -> print(line, place(words[1], number(words[2]), number(words[3]), number(words[4]), Short.parseShort(words[5])));
        case "assign" -> print(line, new Story(words).answer());
        case "keyless" -> print(line, keyless(words[1], words[2]));
        case "name" -> print(line, hashes(words[1], number(words[2])));
        default -> settings(words[1]);
      }
    }
  }

  static int number(String text) { return Integer.parseInt(text); }
  static void print(String question, String answer) { System.out.println((question + " = " + answer).strip()); }

  static String place(String racks, int topics, int partitions, int added, short replicas) {
    List<UsableBroker> brokers = new ArrayList<>();
    for (String rack : racks.split(""))
      brokers.add(new UsableBroker(brokers.size(), Optional.of(rack.toLowerCase()).filter(each -> !each.equals("n")), !rack.equals(rack.toLowerCase())));
    ClusterDescriber cluster = new ClusterDescriber() {
      public Iterator<UsableBroker> usableBrokers() { return brokers.iterator(); }
      public Uuid defaultDir(int broker) { return Uuid.ZERO_UUID; }
    };
    StripedReplicaPlacer placer = new StripedReplicaPlacer(new Random(1));
    int[][] most = new int[3][201];
    for (int draw = 0; draw < most[0].length; draw++) {
      int[][] counts = new int[3][brokers.size()];
      for (int topic = 0; topic < topics; topic++)
        for (PlacementSpec spec : List.of(new PlacementSpec(0, partitions, replicas), new PlacementSpec(partitions, added, replicas)))
          for (PartitionAssignment each : placer.place(spec, cluster).assignments()) {
            List<Integer> list = each.replicas();
            counts[0][list.get(0)]++;
            list.forEach(broker -> counts[1][broker]++);
            counts[2][list.get(list.get(0) == 0 ? 1 : 0)]++;
          }
      for (int i = 0; i < 3; i++) most[i][draw] = Arrays.stream(counts[i]).max().orElseThrow();
    }
    return Arrays.stream(most).map(all -> "" + Arrays.stream(all).sorted().toArray()[all.length / 2]).collect(Collectors.joining(" "));
  }

  static class Story implements SubscribedTopicDescriber {
    final String assignor;
    final boolean isMixed;
    final int replicas;
    final int[] sizes;
    Map<String, List<TopicPartition>> owned = new TreeMap<>();
    final Map<String, ConsumerPartitionAssignor> clients = new HashMap<>();
    int generation = 0;

    Story(String[] words) {
      assignor = words[1];
      isMixed = words[2].equals("mixed");
      replicas = number(words[3]);
      sizes = Arrays.stream(words[4].split(",")).mapToInt(Answers::number).toArray();
      for (String step : words[5].split(",")) {
        List<String> members = List.of(step.split(""));
        do owned = Set.of("uniform", "server-range", "simple").contains(assignor) ? inCoordinator(members) : inLeader(members);
        while (assignor.startsWith("cooperative") && owned.values().stream().mapToInt(List::size).sum() < Arrays.stream(sizes).sum());
      }
    }

    static Uuid id(String topic) { return new Uuid(0, ((number(topic) + 1) * 0x9e3779b97f4a7c15L) << 8 | number(topic)); }
    static int topic(Uuid id) { return (int) (id.getLeastSignificantBits() & 255); }
    public int numPartitions(Uuid id) { return sizes[topic(id)]; }
    public Set<String> racksForPartition(Uuid id, int partition) {
      return IntStream.range(0, replicas).mapToObj(i -> "" + (topic(id) + partition + partition * partition / 5 + i) % 3).collect(Collectors.toSet());
    }
    Optional<String> rack(String member) { return Optional.of("" + number(member) % 3).filter(each -> replicas > 0); }
    List<String> topics(String member, List<String> members) {
      int unread = isMixed && members.indexOf(member) % 2 == 1 ? number(member) % sizes.length : -1;
      return IntStream.range(0, sizes.length).filter(each -> each != unread).mapToObj(String::valueOf).toList();
    }

    @SuppressWarnings("removal")
    Map<String, List<TopicPartition>> inLeader(List<String> members) {
      List<PartitionInfo> partitions = new ArrayList<>();
      for (int topic = 0; topic < sizes.length; topic++)
        for (int i = 0; i < sizes[topic]; i++) {
          Node[] nodes = racksForPartition(id("" + topic), i).stream().map(rack -> new Node(number(rack), "host", 1, rack)).toArray(Node[]::new);
          partitions.add(new PartitionInfo("" + topic, i, null, nodes, nodes));
        }
      Map<String, ConsumerPartitionAssignor.Subscription> wishes = new TreeMap<>();
      for (String member : members) {
        clients.putIfAbsent(member, Stream.of(new RangeAssignor(), new RoundRobinAssignor(), new StickyAssignor(), new CooperativeStickyAssignor())
            .filter(each -> each.name().equals(assignor)).findAny().orElseThrow());
        List<String> topics = topics(member, members);
        wishes.put(member, new ConsumerPartitionAssignor.Subscription(topics, clients.get(member).subscriptionUserData(new TreeSet<>(topics)),
            assignor.startsWith("cooperative") ? owned.getOrDefault(member, List.of()) : List.of(), generation, rack(member)));
      }
      generation++;
      Map<String, List<TopicPartition>> next = new TreeMap<>();
      Cluster cluster = new Cluster("", List.of(), partitions, Set.of(), Set.of());
      clients.get(members.get(0)).assign(cluster, new ConsumerPartitionAssignor.GroupSubscription(wishes)).groupAssignment().forEach((member, share) -> {
        clients.get(member).onAssignment(share, new ConsumerGroupMetadata("group", generation, member, Optional.empty()));
        next.put(member, share.partitions());
      });
      return next;
    }

    Map<String, List<TopicPartition>> inCoordinator(List<String> members) {
      Map<String, MemberSubscriptionAndAssignmentImpl> wishes = new TreeMap<>();
      Map<Uuid, Map<Integer, String>> owners = new HashMap<>();
      for (String member : members) {
        Map<Uuid, Set<Integer>> own = new HashMap<>();
        for (TopicPartition each : owned.getOrDefault(member, List.of())) {
          own.computeIfAbsent(id(each.topic()), key -> new HashSet<>()).add(each.partition());
          owners.computeIfAbsent(id(each.topic()), key -> new HashMap<>()).put(each.partition(), member);
        }
        Set<Uuid> topics = topics(member, members).stream().map(Story::id).collect(Collectors.toSet());
        wishes.put(member, new MemberSubscriptionAndAssignmentImpl(rack(member), Optional.of(member), topics, new Assignment(own)));
      }
      PartitionAssignor chosen = assignor.equals("uniform") ? new UniformAssignor()
          : assignor.equals("simple") ? new SimpleAssignor() : new org.apache.kafka.coordinator.group.assignor.RangeAssignor();
      Map<String, List<TopicPartition>> next = new TreeMap<>();
      chosen.assign(new GroupSpecImpl(wishes, isMixed ? SubscriptionType.HETEROGENEOUS : SubscriptionType.HOMOGENEOUS, owners), this).members()
          .forEach((member, share) -> next.put(member, share.partitions().entrySet().stream()
              .flatMap(each -> each.getValue().stream().map(i -> new TopicPartition("" + topic(each.getKey()), i))).toList()));
      return next;
    }

    String answer() {
      long sum = 0;
      int most = 0, far = 0;
      for (var share : owned.entrySet()) {
        int[] counts = new int[sizes.length];
        for (TopicPartition each : share.getValue()) {
          sum += Utils.murmur2((share.getKey() + each).getBytes()) & 0xffff;
          most = Math.max(most, ++counts[number(each.topic())]);
          if (replicas > 0 && !racksForPartition(id(each.topic()), each.partition()).contains(rack(share.getKey()).orElseThrow())) far++;
        }
      }
      return sum + " " + most + " " + far;
    }
  }

  static String keyless(String strategy, String leaders) throws Exception {
    Node node = new Node(1, "host", 1);
    Cluster cluster = new Cluster("", List.of(node), IntStream.range(0, leaders.length())
        .mapToObj(i -> new PartitionInfo("t", i, leaders.charAt(i) == '1' ? node : null, new Node[0], new Node[0])).toList(), Set.of(), Set.of());
    var constructor = BuiltInPartitioner.class.getConstructors()[0];
    Object sticky = constructor.newInstance(constructor.getParameterTypes()[0].getConstructor().newInstance(), "t", 1, false, "");
    var next = BuiltInPartitioner.class.getDeclaredMethod("nextPartition", Cluster.class);
    next.setAccessible(true);
    Partitioner inTurns = new RoundRobinPartitioner();
    char[] used = "0".repeat(leaders.length()).toCharArray();
    for (int i = 0; i < 1000; i++)
      used[strategy.equals("sticky") ? (int) next.invoke(sticky, cluster) : inTurns.partition("t", null, null, null, null, cluster)] = '1';
    return new String(used);
  }

  // The coordinators cannot be created without a broker, so this applies Utils.abs() as their partitionFor() does.
  static String hashes(String name, int count) {
    var fetchers = new AbstractFetcherManager<AbstractFetcherThread>("fetchers", "answers", count) {
      public AbstractFetcherThread createFetcherThread(int id, BrokerEndPoint source) { return null; }
    };
    return Utils.abs(name.hashCode()) % count + " " + fetchers.getFetcherId(new TopicPartition(name, name.length())) + " "
        + BuiltInPartitioner.partitionForKey(name.getBytes(), count);
  }

  static void settings(String owner) {
    ConfigDef all = switch (owner) {
      case "broker" -> KafkaConfig.configDef();
      case "topic" -> LogConfig.configDefCopy();
      case "producer" -> ProducerConfig.configDef();
      default -> ConsumerConfig.configDef();
    };
    for (ConfigDef.ConfigKey key : new TreeMap<>(all.configKeys()).values())
      if (!key.internalConfig)
        print("setting " + owner + " " + key.name,
            key.hasDefault() ? Objects.toString(ConfigDef.convertToString(key.defaultValue, key.type), "").replace("class ", "") : "");
  }
}
