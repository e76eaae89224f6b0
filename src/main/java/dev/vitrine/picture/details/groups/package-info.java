/// Which member of a group has owned which partition, over time.
package dev.vitrine.picture.details.groups;
