/// What all controls share: style classes ([Styles]), icons ([PanelIcon]), FXML files ([Fxml]) and
/// texts that follow the language ([LiveText]). The colours and fonts are in `paint`.
package dev.vitrine.ui.theme;
