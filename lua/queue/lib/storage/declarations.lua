-- Decides which of the settings that a program declares apply.
--
-- `config.declared` has the value that a program has last declared for each setting, or "" for the default. A setting whose
-- value differs from that was chosen by an operator. Programs declare their settings at every start, and must not undo this.
local Limits = require("limits")

local Declarations = {}

-- `per_ms` is the window of both rates.
local function window_settings()
  return { rate = true, key_rate = true, per_ms = true }
end

local function is_chosen_by_operator(config, declared, name)
  return config[name] ~= nil and config[name] ~= declared[name]
end

-- Returns whether a declaration has a new rate or window, and a window other than the current one.
local function moves_window(config, declared, values)
  local window_ms = tonumber(values.per_ms or "") or Limits.per_ms_default
  if values.per_ms == nil or window_ms == (config.per_ms or Limits.per_ms_default) then
    return false
  end
  for name in pairs(window_settings()) do
    if values[name] ~= nil and values[name] ~= declared[name] then
      return true
    end
  end
  return false
end

-- Returns those of the declared `values` that apply: the ones that differ from the last declaration. A rate means nothing
-- without its window, so they apply together if the window moves. With `spares_operator`, no operator's value is affected.
function Declarations.changes(config, values, spares_operator)
  local declared, changes = config.declared or {}, {}
  local is_window_moved, is_window_chosen = moves_window(config, declared, values), false
  for name in pairs(window_settings()) do
    is_window_chosen = is_window_chosen or is_chosen_by_operator(config, declared, name)
  end
  for name, value in pairs(values) do
    local is_new, is_chosen = value ~= declared[name], is_chosen_by_operator(config, declared, name)
    if is_window_moved and window_settings()[name] then
      is_new, is_chosen = true, is_window_chosen
    end
    if is_new and not (spares_operator and is_chosen) then
      changes[name] = value
    end
  end
  return changes
end

-- Notes values in `config` as the last declaration. The caller saves the settings.
function Declarations.note(config, values)
  for name, value in pairs(values) do
    config.declared = config.declared or {}
    config.declared[name] = value
  end
end

return Declarations
