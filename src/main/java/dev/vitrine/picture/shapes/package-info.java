/// The shapes, colours and elements of which each picture consists.
package dev.vitrine.picture.shapes;
