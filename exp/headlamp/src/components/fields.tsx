import { TextField, type TextFieldProps } from '@mui/material';
import { timeZone } from './time';

export function Field(props: Omit<TextFieldProps, 'variant'>) {
  return (
    <TextField
      variant="outlined"
      size="small"
      SelectProps={{ native: true }}
      InputLabelProps={{ shrink: true }}
      {...props}
    />
  );
}

/** The options of a Field that selects a number of hours. */
export const hourOptions = [1, 2, 4, 8, 12, 24].map(hours => (
  <option key={hours} value={hours}>
    {hours === 1 ? '1 hour' : `${hours} hours`}
  </option>
));

export function TimeField(props: {
  label: string;
  value: string;
  error: string;
  onChange(value: string): void;
}) {
  return (
    <Field
      type="datetime-local"
      label={props.label}
      value={props.value}
      error={props.error !== ''}
      helperText={props.error || timeZone}
      sx={{ colorScheme: theme => theme.palette.mode }}
      onChange={event => props.onChange(event.target.value)}
    />
  );
}
