/// The APIs of consumer groups. Start with [GroupApis].
package dev.vitrine.broker.api.group;
