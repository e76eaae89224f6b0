/// The requests to the group coordinator and their answers, named as in Kafka's protocol.
package dev.vitrine.group.request;
