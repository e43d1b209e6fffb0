// SPDX-License-Identifier: Apache-2.0
// Watermill: the router acknowledges an input after its result is published. After an error, it delivers the input again.
package main

import (
	"context"
	"encoding/json"
	"log"
	"os"
	"strings"

	"github.com/IBM/sarama"
	"github.com/ThreeDotsLabs/watermill"
	"github.com/ThreeDotsLabs/watermill-kafka/v3/pkg/kafka"
	"github.com/ThreeDotsLabs/watermill/message"
	"github.com/ThreeDotsLabs/watermill/message/router/plugin"
)

func bill(input *message.Message) ([]*message.Message, error) {
	var order map[string]any
	if err := json.Unmarshal(input.Payload, &order); err != nil {
		return nil, err
	}
	order["billed"] = true
	result, err := json.Marshal(order)
	if err != nil {
		return nil, err
	}
	return []*message.Message{message.NewMessage(watermill.NewUUID(), result)}, nil
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	brokers := strings.Split(os.Getenv("BOOTSTRAP_SERVERS"), ",")
	logger := watermill.NewStdLogger(false, false)

	reading := kafka.DefaultSaramaSubscriberConfig()
	reading.Consumer.Offsets.Initial = sarama.OffsetOldest
	subscriber, err := kafka.NewSubscriber(kafka.SubscriberConfig{
		Brokers: brokers, ConsumerGroup: "billing", Unmarshaler: kafka.DefaultMarshaler{}, OverwriteSaramaConfig: reading,
	}, logger)
	check(err)
	publisher, err := kafka.NewPublisher(kafka.PublisherConfig{Brokers: brokers, Marshaler: kafka.DefaultMarshaler{}}, logger)
	check(err)

	router, err := message.NewRouter(message.RouterConfig{}, logger)
	check(err)
	router.AddPlugin(plugin.SignalsHandler)
	router.AddHandler("bill", "incoming", subscriber, "orders", publisher, bill)
	check(router.Run(context.Background()))
}
