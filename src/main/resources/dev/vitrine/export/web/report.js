// The sliders of a page with test results. Each shows the kept picture over the new one.
for (const slider of document.querySelectorAll('.slider')) {
  const both = /** @type {HTMLElement} */ (slider.querySelector('div'))
  const input = /** @type {HTMLInputElement} */ (slider.querySelector('input'))
  for (const kind of ['new', 'kept']) both.append(slider.parentElement?.querySelector(`.${kind} img`)?.cloneNode() ?? '')
  input.oninput = () => both.style.setProperty('--at', `${input.value}%`)
}
