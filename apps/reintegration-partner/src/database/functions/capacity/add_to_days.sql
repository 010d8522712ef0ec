-- Adds a number to each day of a month's array that lies within a date range.
CREATE FUNCTION add_to_days(numbers integer[], month date, first date, last date, more integer) RETURNS integer[]
LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  FOR day IN greatest(first - month, 0) + 1..least(last, (month + interval '1 month')::date - 1) - month + 1 LOOP
    numbers[day] := numbers[day] + more;
  END LOOP;
  RETURN numbers;
END $$;
